// Built from prelude/ by scripts/generate.ts. Do not edit.
export const preludeText =
  "\"use strict\";(()=>{var fn=Object.defineProperty;var re=(e,n)=>{for(var t in n)fn(e,t,{get:n[t],enume" +
  "rable:!0})};var un=$,f={read:10,write:11,close:12,seek:13,setSize:14,readFolder:15,open:16,stat:17,m" +
  "akeFolder:18,removeFolder:19,unlink:20,rename:21,argumentSizes:22,arguments:23,variableSizes:24,vari" +
  "ables:25,random:26,poll:27,exit:28},U={calls:0};function o(e,...n){return e>=f.read&&U.calls++,un(e," +
  "...n)}Reflect.deleteProperty(globalThis,\"$\");var Be=(e,n)=>{o(0,e,n)},ie=(e,n)=>o(1,e,n),x=e=>o(2,e)" +
  ",m=e=>new Uint8Array(o(3,e)),se=new ArrayBuffer(1024),d=new DataView(se),c=x(se);function E(e){retur" +
  "n e.length===0?\"\":o(4,x(e.buffer)+e.byteOffset,e.length)}var cn={8:[\"EBADF\",\"bad file descriptor\"],2" +
  "0:[\"EEXIST\",\"file already exists\"],22:[\"EFBIG\",\"file too large\"],28:[\"EINVAL\",\"invalid argument\"],31" +
  ":[\"EISDIR\",\"illegal operation on a directory\"],33:[\"EMFILE\",\"too many open files\"],37:[\"ENAMETOOLONG" +
  "\",\"name too long\"],44:[\"ENOENT\",\"no such file or directory\"],51:[\"ENOSPC\",\"no space left on device\"]" +
  ",54:[\"ENOTDIR\",\"not a directory\"],55:[\"ENOTEMPTY\",\"directory not empty\"],69:[\"EROFS\",\"read-only file" +
  " system (write to /out or /tmp)\"]};function g(e,n,t){if(e===0)return;let[r,i]=cn[e]??[\"EIO\",`error $" +
  "{e}`],s=t===void 0?\"\":` '${t}'`;throw Object.assign(new Error(`${r}: ${i}, ${n}${s}`),{code:r,errno:" +
  "e,syscall:n,path:t})}function Ne(e){d.setUint32(0,x(e.buffer)+e.byteOffset,!0),d.setUint32(4,e.lengt" +
  "h,!0)}function B(e,n){return n.length===0?0:(Ne(n),g(o(f.read,e,c,1,c+8),\"read\"),d.getUint32(8,!0))}" +
  "function h(e,n){n.length!==0&&(Ne(n),g(o(f.write,e,c,1,c+8),\"write\"))}var A=3,W=new Map;function k(e" +
  "){let n=W.get(e);return n||(W.size>64&&W.clear(),n=m(e===\"\"?\".\":e),W.set(e,n)),[x(n.buffer),n.length" +
  "]}function oe(e,{how:n,reads:t,writes:r,appends:i}){let s=(t?2:0)+(r?64:0);return g(o(f.open,A,1,..." +
  "k(e),n,s,s,i?1:0,c),\"open\",e),d.getUint32(0,!0)}var ae=e=>g(o(f.close,e),\"close\");function fe(e,n,t)" +
  "{return g(o(f.seek,e,n,t,c),\"seek\"),Number(d.getBigUint64(0,!0))}var Ie=(e,n)=>g(o(f.setSize,e,n),\"f" +
  "truncate\");function V(e){return g(o(f.stat,A,1,...k(e),c),\"stat\",e),{size:Number(d.getBigUint64(32,!" +
  "0)),isFolder:d.getUint8(16)===3}}var ln={how:2,reads:!0,writes:!1,appends:!1};function ue(e){let n=o" +
  "e(e,ln),t=new Uint8Array(65536),r=new DataView(t.buffer),i=x(t.buffer),s=[],u=0;try{for(;;){g(o(f.re" +
  "adFolder,n,i,t.length,u,c),\"scandir\",e);let y=d.getUint32(0,!0),a=0;for(;a+24<=y;){let S=r.getUint32" +
  "(a+16,!0),R=a+24+S;if(R>y)break;let te=E(t.subarray(a+24,R));u=Number(r.getBigUint64(a,!0)),te!==\".\"" +
  "&&te!==\"..\"&&s.push({name:te,isFolder:r.getUint8(a+20)===3}),a=R}if(y<t.length)return s}}finally{ae(" +
  "n)}}var ce=e=>g(o(f.makeFolder,A,...k(e)),\"mkdir\",e),le=e=>g(o(f.removeFolder,A,...k(e)),\"rmdir\",e)," +
  "de=e=>g(o(f.unlink,A,...k(e)),\"unlink\",e),Me=(e,n)=>g(o(f.rename,A,...k(e),A,...k(n)),\"rename\",e);fu" +
  "nction De(e,n){o(e,c,c+4);let[t,r]=[d.getUint32(0,!0),d.getUint32(4,!0)];if(t===0)return[];let i=new" +
  " Uint32Array(t),s=new Uint8Array(r),u=x(s.buffer);return o(n,x(i.buffer),u),Array.from(i,y=>E(s.suba" +
  "rray(y-u,s.indexOf(0,y-u))))}var Y=()=>De(f.argumentSizes,f.arguments),Ce=()=>De(f.variableSizes,f.v" +
  "ariables);function Pe(e){e.length>0&&o(f.random,x(e.buffer)+e.byteOffset,e.length)}function ze(e){ne" +
  "w Uint8Array(se,0,48).fill(0),d.setUint32(16,1,!0),d.setBigUint64(24,BigInt(Math.ceil(e*1e6)),!0),o(" +
  "f.poll,c,c+64,1,c+128)}function H(e){throw o(f.exit,e),new Error(\"exit\")}var N=\"ABCDEFGHIJKLMNOPQRST" +
  "UVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/\";function dn(e){let n=\"\";for(let t=0;t<e.length;t+=3){l" +
  "et r=e.length-t,i=(e[t]??0)<<16|(e[t+1]??0)<<8|(e[t+2]??0);n+=N[i>>18]+N[i>>12&63],n+=r>1?N[i>>6&63]" +
  ":\"=\",n+=r>2?N[i&63]:\"=\"}return n}function mn(e){let n=[],t=0,r=0;for(let i of e.replaceAll(\"-\",\"+\")." +
  "replaceAll(\"_\",\"/\")){let s=N.indexOf(i);s<0||(t=(t<<6|s)&16777215,r+=6,!(r<8)&&(r-=8,n.push(t>>r&255" +
  ")))}return n}var l=class e extends Uint8Array{static from(n,t){return typeof n!=\"string\"?new e(Uint8" +
  "Array.from(n)):t===\"hex\"?new e((n.match(/../g)??[]).map(r=>Number.parseInt(r,16))):t===\"base64\"||t==" +
  "=\"base64url\"?new e(mn(n)):t===\"latin1\"||t===\"binary\"||t===\"ascii\"?new e([...n].map(r=>r.charCodeAt(0" +
  "))):new e(m(n))}static alloc(n,t=0){return new e(n).fill(t)}static concat(n){let t=new e(n.reduce((i" +
  ",s)=>i+s.length,0)),r=0;for(let i of n)t.set(i,r),r+=i.length;return t}static isBuffer(n){return n i" +
  "nstanceof e}static byteLength(n){return m(n).length}toString(n=\"utf8\"){return n===\"hex\"?Array.from(t" +
  "his,t=>t.toString(16).padStart(2,\"0\")).join(\"\"):n===\"base64\"?dn(this):n===\"latin1\"||n===\"binary\"||n=" +
  "==\"ascii\"?Array.from(this,t=>String.fromCharCode(t)).join(\"\"):E(this)}},I=class{encoding=\"utf-8\";enc" +
  "ode(n=\"\"){return m(String(n))}},M=class{encoding=\"utf-8\";constructor(n=\"utf-8\"){if(!/^utf-?8$/i.test" +
  "(n))throw new RangeError(`The encoding ${n} is not supported: only utf-8 is.`)}decode(n=new ArrayBuf" +
  "fer(0)){return n instanceof ArrayBuffer?E(new Uint8Array(n)):E(new Uint8Array(n.buffer,n.byteOffset," +
  "n.byteLength))}};var be={};re(be,{appendFileSync:()=>Je,closeSync:()=>q,existsSync:()=>pe,mkdirSync:" +
  "()=>Xe,openSync:()=>J,promises:()=>An,readFileSync:()=>v,readSync:()=>hn,readdirSync:()=>Ge,renameSy" +
  "nc:()=>Qe,rmSync:()=>ye,rmdirSync:()=>wn,statSync:()=>qe,truncateSync:()=>xn,unlinkSync:()=>Ke,write" +
  "FileSync:()=>He,writeSync:()=>ge});var D=1,gn=4,Ve=8,Ye={r:{how:0,reads:!0,writes:!1,appends:!1},\"r+" +
  "\":{how:0,reads:!0,writes:!0,appends:!1},w:{how:D|Ve,reads:!1,writes:!0,appends:!1},wx:{how:D|gn,read" +
  "s:!1,writes:!0,appends:!1},\"w+\":{how:D|Ve,reads:!0,writes:!0,appends:!1},a:{how:D,reads:!1,writes:!0" +
  ",appends:!0},\"a+\":{how:D,reads:!0,writes:!0,appends:!0}},pn={\"/dev/stdin\":0,\"/dev/stdout\":1,\"/dev/st" +
  "derr\":2},yn=e=>typeof e==\"string\"?e:e?.encoding,me=e=>typeof e==\"string\"?m(e):e,b=e=>String(e).start" +
  "sWith(\"file://\")?decodeURIComponent(String(e).slice(7)):String(e);function J(e,n=\"r\"){let t=b(e),r=p" +
  "n[t];if(r!==void 0)return r;let i=Ye[n];if(!i)throw new TypeError(`The flag ${n} is not known: use $" +
  "{Object.keys(Ye).join(\", \")}.`);return oe(t,i)}function q(e){e>2&&ae(e)}function G(e,n,t){if(typeof " +
  "e==\"number\")return t(e);let r=J(e,n);try{return t(r)}finally{q(r)}}function bn(e){let n=[];for(let t" +
  "=65536;;t=Math.min(2*t,2**24)){let r=new Uint8Array(t),i=B(e,r);if(i===0)return l.concat(n);n.push(r" +
  ".subarray(0,i))}}function v(e,n){let t=G(e,\"r\",bn),r=yn(n);return r===void 0?t:t.toString(r)}functio" +
  "n He(e,n,t){let r=(typeof t==\"object\"?t.flag:void 0)??\"w\";G(e,r,i=>h(i,me(n)))}function Je(e,n){G(e," +
  "\"a\",t=>h(t,me(n)))}function hn(e,n,t=0,r=n.length-t,i){return typeof i==\"number\"&&fe(e,i,0),B(e,n.su" +
  "barray(t,t+r))}function ge(e,n,t,r,i){let s=typeof n==\"string\"?t:i;typeof s==\"number\"&&fe(e,s,0);let" +
  " u=me(n),y=typeof n==\"string\"?0:t??0,a=u.subarray(y,typeof n==\"string\"||r===void 0?void 0:y+r);retur" +
  "n h(e,a),a.length}function pe(e){try{return V(b(e)),!0}catch{return!1}}function qe(e){let{size:n,isF" +
  "older:t}=V(b(e));return{size:n,isDirectory:()=>t,isFile:()=>!t,isSymbolicLink:()=>!1}}function Ge(e," +
  "n){let t=ue(b(e));return n?.withFileTypes?t.map(({name:r,isFolder:i})=>({name:r,isDirectory:()=>i,is" +
  "File:()=>!i})):t.map(({name:r})=>r).sort()}function Xe(e,n){let t=b(e);if(typeof n!=\"object\"||!n.rec" +
  "ursive){ce(t);return}let r=t.split(\"/\");for(let i=1;i<=r.length;i++){let s=r.slice(0,i).join(\"/\");s!" +
  "==\"\"&&!pe(s)&&ce(s)}}function ye(e,n){let t=b(e);if(!(n?.force&&!pe(t))){if(!V(t).isFolder){de(t);re" +
  "turn}if(n?.recursive)for(let r of ue(t))ye(`${t}/${r.name}`,n);le(t)}}var Ke=e=>de(b(e)),wn=e=>le(b(" +
  "e)),Qe=(e,n)=>Me(b(e),b(n)),xn=(e,n=0)=>G(e,\"r+\",t=>Ie(t,n)),An=Object.fromEntries(Object.entries({r" +
  "eadFile:v,writeFile:He,appendFile:Je,stat:qe,readdir:Ge,mkdir:Xe,rm:ye,unlink:Ke,rename:Qe}).map(([e" +
  ",n])=>[e,async(...t)=>n(...t)]));var kn=e=>{let n=Object.getPrototypeOf(e);return n===null||n===Obje" +
  "ct.prototype},Ze=e=>e.includes(\"'\")&&!e.includes('\"')?JSON.stringify(e):`'${JSON.stringify(e).slice(" +
  "1,-1).replaceAll('\\\\\"','\"').replaceAll(\"'\",\"\\\\'\")}'`;function w(e,n=2,t=[]){if(typeof e==\"string\")re" +
  "turn Ze(e);if(typeof e==\"bigint\")return`${e}n`;if(Object.is(e,-0))return\"-0\";if(typeof e==\"function\"" +
  ")return`[${On(e)?\"class\":\"Function\"}: ${e.name||\"(anonymous)\"}]`;if(typeof e!=\"object\"||e===null)ret" +
  "urn String(e);if(t.includes(e))return\"[Circular]\";if(e instanceof Error)return he(e);if(e instanceof" +
  " Date)return Number.isNaN(e.getTime())?\"Invalid Date\":e.toISOString();if(e instanceof RegExp)return " +
  "String(e);if(e instanceof Promise)return\"Promise { ... }\";let r=a=>w(a,n-1,[...t,e]),i=e,s=e.constru" +
  "ctor?.name??\"\",u=Array.isArray(e)||ArrayBuffer.isView(e)&&!(e instanceof DataView);if(n<0&&(u?i.leng" +
  "th:Object.keys(e).length)>0)return u?\"[Array]\":`[${s||\"Object\"}]`;if(u){let a=Array.from({length:Mat" +
  "h.min(i.length,100)},(S,R)=>r(i[R]));return i.length>100&&a.push(`... ${i.length-100} more items`),X" +
  "(Array.isArray(e)?\"\":`${s}(${i.length}) `,a,\"[]\")}if(e instanceof Map)return X(`Map(${e.size}) `,[.." +
  ".e].map(([a,S])=>`${r(a)} => ${r(S)}`),\"{}\");if(e instanceof Set)return X(`Set(${e.size}) `,[...e].m" +
  "ap(r),\"{}\");let y=Object.entries(e).map(([a,S])=>`${/^[\\w$]+$/.test(a)?a:Ze(a)}: ${r(S)}`);return X(" +
  "kn(e)?\"\":`${s} `,y,\"{}\")}var On=e=>String(e).startsWith(\"class\");function X(e,n,[t,r]){if(n.length==" +
  "=0)return`${e}${t}${r}`;let i=`${e}${t} ${n.join(\", \")} ${r}`;return i.length<=72&&!i.includes(`\n`)?" +
  "i:`${e}${t}\n  ${n.join(`,\n`).replaceAll(`\n`,`\n  `)}\n${r}`}function he(e){let n=`${e.name}: ${e.messa" +
  "ge}`,r=(e.stack??\"\").split(`\n`).filter(s=>s!==\"\"&&!/\\(\\$:|\\(native\\)/.test(s)).join(`\n`),i=r.startsW" +
  "ith(n)?r:[n,r].filter(s=>s!==\"\").join(`\n`);return e.cause===void 0?i:`${i}\n  [cause]: ${w(e.cause)}`" +
  "}function we(...e){let n=[...e],t=[];if(typeof n[0]==\"string\"&&n.length>1){let r=n.shift();t.push(r." +
  "replace(/%[sdifjoOc%]/g,i=>{if(i===\"%%\")return\"%\";if(n.length===0)return i;let s=n.shift();return i=" +
  "==\"%s\"?typeof s==\"string\"?s:w(s,0):i===\"%d\"||i===\"%f\"?String(Number(s)):i===\"%i\"?String(Math.trunc(N" +
  "umber(s))):i===\"%j\"?JSON.stringify(s)??\"undefined\":i===\"%c\"?\"\":w(s,4)}))}for(let r of n)t.push(typeo" +
  "f r==\"string\"?r:w(r));return t.join(\" \")}var Oe={};re(Oe,{basename:()=>$n,dirname:()=>ke,extname:()=" +
  ">En,isAbsolute:()=>_e,join:()=>Un,normalize:()=>xe,resolve:()=>Ae,sep:()=>Sn});var Sn=\"/\";function x" +
  "e(e){let n=[];for(let r of e.split(\"/\"))r===\"\"||r===\".\"||(r!==\"..\"||n.length===0||n.at(-1)===\"..\"?(r" +
  "!==\"..\"||!e.startsWith(\"/\"))&&n.push(r):n.pop());let t=n.join(\"/\");return e.startsWith(\"/\")?`/${t}`:" +
  "t||\".\"}var Un=(...e)=>xe(e.filter(n=>n!==\"\").join(\"/\")),_e=e=>e.startsWith(\"/\"),Ae=(...e)=>xe(`/${e." +
  "slice(Math.max(0,e.findLastIndex(_e))).join(\"/\")}`),ke=e=>{let n=e.replace(/\\/+$/,\"\").lastIndexOf(\"/" +
  "\");return n<0?\".\":e.slice(0,n)||\"/\"},$n=(e,n=\"\")=>{let t=e.replace(/\\/+$/,\"\").split(\"/\").at(-1);retu" +
  "rn n!==\"\"&&t!==n&&t.endsWith(n)?t.slice(0,-n.length):t},En=e=>/(?<=[^/])\\.[^./]*$/.exec(e)?.[0]??\"\";" +
  "var L=class{registered=new Map;on(n,t,r=!1){return this.registered.set(n,[...this.registered.get(n)?" +
  "?[],{listener:t,once:r}]),this}once(n,t){return this.on(n,t,!0)}off(n,t){return this.registered.set(" +
  "n,this.registered.get(n)?.filter(r=>r.listener!==t)??[]),this}removeListener(n,t){return this.off(n," +
  "t)}emit(n,...t){let r=this.registered.get(n)??[];for(let{listener:i,once:s}of r)s&&this.off(n,i),i.a" +
  "pply(this,t);return r.length>0}};var en=e=>({fd:e,isTTY:!1,write(n){return h(e,typeof n==\"string\"?m(" +
  "n):n),!0},end(n){n!==void 0&&this.write(n)},on(){return this}}),vn={fd:0,isTTY:!1,encoding:void 0,se" +
  "tEncoding(e){return this.encoding=e,this},resume(){return this},on(e,n){return e===\"data\"&&Promise.r" +
  "esolve().then(()=>{let t=v(0,this.encoding);t.length>0&&n(t)}),(e===\"end\"||e===\"close\")&&Promise.res" +
  "olve().then(()=>Promise.resolve().then(()=>n())),this},async*[Symbol.asyncIterator](){for(;;){let e=" +
  "new l(65536),n=B(0,e);if(n===0)return;let t=new l(e.subarray(0,n));yield this.encoding===void 0?t:t." +
  "toString()}}},Ln=()=>{},Se,tn=new L,nn=!1;function jn(e){return e!==void 0&&(p.exitCode=e),nn||(nn=!" +
  "0,tn.emit(\"exit\",p.exitCode??0)),H(p.exitCode??0)}var Tn={get argv(){return Se??=Y(),Se},set argv(e)" +
  "{Se=e},env:Object.fromEntries(Ce().map(e=>[e.slice(0,e.indexOf(\"=\")),e.slice(e.indexOf(\"=\")+1)])),pl" +
  "atform:\"wasi\",arch:\"wasm32\",version:\"v24.0.0\",versions:{node:\"24.0.0\"},pid:1,exitCode:void 0,stdin:v" +
  "n,stdout:en(1),stderr:en(2),cwd:()=>\"/\",exit:jn,nextTick:(e,...n)=>{Promise.resolve().then(()=>e(..." +
  "n))},hrtime:Object.assign(()=>[0,0],{bigint:()=>0n}),memoryUsage:()=>({rss:0,heapTotal:0,heapUsed:0," +
  "external:0}),emitWarning:Ln},p=Object.setPrototypeOf(Tn,tn);var Ue={};re(Ue,{createInterface:()=>Fn}" +
  ");function Fn(){let e=()=>{let i=v(0,\"utf8\").split(/\\r?\\n/);return i.at(-1)===\"\"&&i.pop(),i},n={line" +
  ":[],close:[]},t=!1;return{on(r,i){return n[r]?.push(i),t||(t=!0,Promise.resolve().then(()=>{for(let " +
  "s of e())for(let u of n.line??[])u(s);for(let s of n.close??[])s()})),this},close(){},async*[Symbol." +
  "asyncIterator](){yield*e()}}}var P=new Map,K=0,C=0;function $e(e,n,t,r){let i=Math.max(0,Number(n)||" +
  "0);return K++,P.set(K,{id:K,due:C+i,every:t?Math.max(1,i):void 0,run:()=>e(...r)}),K}var Ee=(e,n,..." +
  "t)=>$e(e,n,!1,t),ve=(e,n,...t)=>$e(e,n,!0,t),O=(e,...n)=>$e(e,0,!1,n),j=e=>{P.delete(e)};function Le" +
  "(){let e;for(let n of P.values())(!e||n.due<e.due)&&(e=n);return e?(e.due>C&&(ze(e.due-C),C=e.due),P" +
  ".delete(e.id),e.every!==void 0&&P.set(e.id,{...e,due:C+e.every}),e.run(),!0):!1}var je=class extends" +
  " L{writableEnded=!1;bytesWritten=0;fd;encoding;constructor(n,t){super();let{flags:r=\"w\",encoding:i=\"" +
  "utf8\",fd:s}=typeof t==\"string\"?{encoding:t}:t;this.fd=s??J(n,r),this.encoding=i,O(()=>{this.emit(\"op" +
  "en\",this.fd),this.emit(\"ready\")})}write(n,t,r){if(this.writableEnded)throw new Error(\"write after en" +
  "d\");let i=typeof t==\"string\"?t:this.encoding;this.bytesWritten+=ge(this.fd,typeof n==\"string\"?l.from" +
  "(n,i):n);let s=typeof t==\"function\"?t:r;return s&&O(s),!0}end(...n){let[t,r]=n.filter(i=>typeof i!=\"" +
  "function\");return t!==void 0&&this.write(t,r),this.writableEnded?this:(this.writableEnded=!0,q(this." +
  "fd),O(()=>{n.find(i=>typeof i==\"function\")?.(),this.emit(\"finish\"),this.emit(\"close\")}),this)}close(" +
  "n){this.end(n)}},rn=(e,n={})=>new je(e,n);var ee={...be,createWriteStream:rn},sn=e=>(...n)=>h(e,m(`$" +
  "{we(...n)}\n`)),[T,Q]=[sn(1),sn(2)],Te=()=>{},Rn={log:T,info:T,debug:T,table:T,dir:e=>T(w(e)),error:Q" +
  ",warn:Q,trace:Q,assert:(e,...n)=>{e||Q(\"Assertion failed\",...n)},time:Te,timeEnd:Te,group:T,groupEnd" +
  ":Te},ne={getRandomValues:e=>(Pe(new Uint8Array(e.buffer,e.byteOffset,e.byteLength)),e),randomBytes:e" +
  "=>ne.getRandomValues(new l(e))},z=new Uint32Array(1024),Z=z.length;Math.random=()=>(Z===z.length&&(n" +
  "e.getRandomValues(z),Z=0),(z[Z++]*2**21+(z[Z++]>>>11))/2**53);var on={fs:ee,\"fs/promises\":ee.promise" +
  "s,process:p,path:Oe,readline:Ue,buffer:{Buffer:l},crypto:ne,os:{EOL:`\n`,cpus:()=>[{}],platform:()=>\"" +
  "wasi\",tmpdir:()=>\"/tmp\"},util:{inspect:w,format:we,TextEncoder:I,TextDecoder:M},timers:{setTimeout:E" +
  "e,setInterval:ve,setImmediate:O,clearTimeout:j,clearInterval:j}};function Re(e){let n=on[e.replace(/" +
  "^node:/,\"\")];if(n)return n;throw Object.assign(new Error(`Cannot find module '${e}': there is ${Obje" +
  "ct.keys(on).join(\", \")}, and what is bundled.`),{code:\"MODULE_NOT_FOUND\"})}var Bn={console:Rn,proces" +
  "s:p,require:Re,crypto:ne,Buffer:l,TextEncoder:I,TextDecoder:M,setTimeout:Ee,setInterval:ve,setImmedi" +
  "ate:O,clearTimeout:j,clearInterval:j,clearImmediate:j,global:globalThis,module:{exports:{}},exports:" +
  "{}};for(let[e,n]of Object.entries(Bn))Object.defineProperty(globalThis,e,{value:n,writable:!0,config" +
  "urable:!0});var _=new Map;function an(e){if(F===\"running\"&&p.emit(\"uncaughtException\",e))return;let " +
  "n=e instanceof Error?he(e):`Uncaught ${w(e)}`;h(2,m(`${n}\n`)),p.exit(1)}function Nn(e,n){let t=e.rep" +
  "lace(/^node:/,\"\");if(n!==void 0)return/^\\.{0,2}\\//.test(e)?Ae(\"/\",ke(n),e):(Re(t),t);if(e.startsWith" +
  "(\"/\")){let{calls:i}=U,s=ee.readFileSync(e,\"utf8\");return U.calls=i,s}let r=Object.keys(Re(t)).filter" +
  "(i=>i!==\"default\");return`const it = require(\"${t}\"); export default it; export const { ${r.join(\", " +
  "\")} } = it;`}var F=\"new\",Fe=!1;function In(){let[,e=\"\",...n]=Y();F=e===\"--prepare\"?\"preparing\":\"runn" +
  "ing\",U.calls=0,F===\"running\"?ie(ee.readFileSync(e,\"utf8\"),e):n.length>0&&ie(n.map(t=>`import ${JSON." +
  "stringify(t)};`).join(\"\"),\"/prepare\")}function Mn(e,n,t){if(e!==void 0)return t?_.delete(e):_.set(e," +
  "n),1;try{if(F===\"new\")return In(),1;for(let[r,i]of _)return _.delete(r),p.emit(\"unhandledRejection\"," +
  "i,r)||an(i),1;if(F===\"preparing\")return(U.calls>0||Le())&&H(1),F=\"new\",0;Le()?Fe=!1:Fe?p.exit():(Fe=" +
  "!0,p.emit(\"beforeExit\",p.exitCode??0))}catch(r){an(r)}return 1}Be(Mn,Nn);})();";
