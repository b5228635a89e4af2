// Built from prelude/ by scripts/generate.ts. Do not edit.
export const preludeText =
  "\"use strict\";(()=>{var nn=Object.defineProperty;var Q=(e,n)=>{for(var t in n)nn(e,t,{get:n[t],enumer" +
  "able:!0})};var tn=$,u={read:10,write:11,close:12,seek:13,setSize:14,readFolder:15,open:16,stat:17,ma" +
  "keFolder:18,removeFolder:19,unlink:20,rename:21,argumentSizes:22,arguments:23,variableSizes:24,varia" +
  "bles:25,random:26,poll:27,exit:28},O={calls:0};function o(e,...n){return e>=u.read&&O.calls++,tn(e,." +
  "..n)}Reflect.deleteProperty(globalThis,\"$\");var Ee=(e,n)=>{o(0,e,n)},Z=(e,n)=>o(1,e,n),x=e=>o(2,e),d" +
  "=e=>new Uint8Array(o(3,e)),_=new ArrayBuffer(1024),l=new DataView(_),f=x(_);function U(e){return e.l" +
  "ength===0?\"\":o(4,x(e.buffer)+e.byteOffset,e.length)}var rn={8:[\"EBADF\",\"bad file descriptor\"],20:[\"E" +
  "EXIST\",\"file already exists\"],22:[\"EFBIG\",\"file too large\"],28:[\"EINVAL\",\"invalid argument\"],31:[\"EI" +
  "SDIR\",\"illegal operation on a directory\"],33:[\"EMFILE\",\"too many open files\"],37:[\"ENAMETOOLONG\",\"na" +
  "me too long\"],44:[\"ENOENT\",\"no such file or directory\"],51:[\"ENOSPC\",\"no space left on device\"],54:[" +
  "\"ENOTDIR\",\"not a directory\"],55:[\"ENOTEMPTY\",\"directory not empty\"],69:[\"EROFS\",\"read-only file syst" +
  "em (write to /out or /tmp)\"]};function m(e,n,t){if(e===0)return;let[r,i]=rn[e]??[\"EIO\",`error ${e}`]" +
  ",s=t===void 0?\"\":` '${t}'`;throw Object.assign(new Error(`${r}: ${i}, ${n}${s}`),{code:r,errno:e,sys" +
  "call:n,path:t})}function je(e){l.setUint32(0,x(e.buffer)+e.byteOffset,!0),l.setUint32(4,e.length,!0)" +
  "}function R(e,n){return n.length===0?0:(je(n),m(o(u.read,e,f,1,f+8),\"read\"),l.getUint32(8,!0))}funct" +
  "ion b(e,n){n.length!==0&&(je(n),m(o(u.write,e,f,1,f+8),\"write\"))}var A=3,z=new Map;function k(e){let" +
  " n=z.get(e);return n||(z.size>64&&z.clear(),n=d(e===\"\"?\".\":e),z.set(e,n)),[x(n.buffer),n.length]}fun" +
  "ction ee(e,{how:n,reads:t,writes:r,appends:i}){let s=(t?2:0)+(r?64:0);return m(o(u.open,A,1,...k(e)," +
  "n,s,s,i?1:0,f),\"open\",e),l.getUint32(0,!0)}var ne=e=>m(o(u.close,e),\"close\");function te(e,n,t){retu" +
  "rn m(o(u.seek,e,n,t,f),\"seek\"),Number(l.getBigUint64(0,!0))}var Fe=(e,n)=>m(o(u.setSize,e,n),\"ftrunc" +
  "ate\");function V(e){return m(o(u.stat,A,1,...k(e),f),\"stat\",e),{size:Number(l.getBigUint64(32,!0)),i" +
  "sFolder:l.getUint8(16)===3}}var sn={how:2,reads:!0,writes:!1,appends:!1};function re(e){let n=ee(e,s" +
  "n),t=new Uint8Array(65536),r=new DataView(t.buffer),i=x(t.buffer),s=[],c=0;try{for(;;){m(o(u.readFol" +
  "der,n,i,t.length,c,f),\"scandir\",e);let g=l.getUint32(0,!0),a=0;for(;a+24<=g;){let S=r.getUint32(a+16" +
  ",!0),F=a+24+S;if(F>g)break;let K=U(t.subarray(a+24,F));c=Number(r.getBigUint64(a,!0)),K!==\".\"&&K!==\"" +
  "..\"&&s.push({name:K,isFolder:r.getUint8(a+20)===3}),a=F}if(g<t.length)return s}}finally{ne(n)}}var i" +
  "e=e=>m(o(u.makeFolder,A,...k(e)),\"mkdir\",e),se=e=>m(o(u.removeFolder,A,...k(e)),\"rmdir\",e),oe=e=>m(o" +
  "(u.unlink,A,...k(e)),\"unlink\",e),Re=(e,n)=>m(o(u.rename,A,...k(e),A,...k(n)),\"rename\",e);function Le" +
  "(e,n){o(e,f,f+4);let[t,r]=[l.getUint32(0,!0),l.getUint32(4,!0)];if(t===0)return[];let i=new Uint32Ar" +
  "ray(t),s=new Uint8Array(r),c=x(s.buffer);return o(n,x(i.buffer),c),Array.from(i,g=>U(s.subarray(g-c," +
  "s.indexOf(0,g-c))))}var W=()=>Le(u.argumentSizes,u.arguments),Be=()=>Le(u.variableSizes,u.variables)" +
  ";function Ne(e){e.length>0&&o(u.random,x(e.buffer)+e.byteOffset,e.length)}function Ie(e){new Uint8Ar" +
  "ray(_,0,48).fill(0),l.setUint32(16,1,!0),l.setBigUint64(24,BigInt(Math.ceil(e*1e6)),!0),o(u.poll,f,f" +
  "+64,1,f+128)}function v(e){throw o(u.exit,e),new Error(\"exit\")}var L=\"ABCDEFGHIJKLMNOPQRSTUVWXYZabcd" +
  "efghijklmnopqrstuvwxyz0123456789+/\";function on(e){let n=\"\";for(let t=0;t<e.length;t+=3){let r=e.len" +
  "gth-t,i=(e[t]??0)<<16|(e[t+1]??0)<<8|(e[t+2]??0);n+=L[i>>18]+L[i>>12&63],n+=r>1?L[i>>6&63]:\"=\",n+=r>" +
  "2?L[i&63]:\"=\"}return n}function an(e){let n=[],t=0,r=0;for(let i of e.replaceAll(\"-\",\"+\").replaceAll" +
  "(\"_\",\"/\")){let s=L.indexOf(i);s<0||(t=(t<<6|s)&16777215,r+=6,!(r<8)&&(r-=8,n.push(t>>r&255)))}return" +
  " n}var p=class e extends Uint8Array{static from(n,t){return typeof n!=\"string\"?new e(Uint8Array.from" +
  "(n)):t===\"hex\"?new e((n.match(/../g)??[]).map(r=>Number.parseInt(r,16))):t===\"base64\"||t===\"base64ur" +
  "l\"?new e(an(n)):t===\"latin1\"||t===\"binary\"||t===\"ascii\"?new e([...n].map(r=>r.charCodeAt(0))):new e(" +
  "d(n))}static alloc(n,t=0){return new e(n).fill(t)}static concat(n){let t=new e(n.reduce((i,s)=>i+s.l" +
  "ength,0)),r=0;for(let i of n)t.set(i,r),r+=i.length;return t}static isBuffer(n){return n instanceof " +
  "e}static byteLength(n){return d(n).length}toString(n=\"utf8\"){return n===\"hex\"?Array.from(this,t=>t.t" +
  "oString(16).padStart(2,\"0\")).join(\"\"):n===\"base64\"?on(this):n===\"latin1\"||n===\"binary\"||n===\"ascii\"?" +
  "Array.from(this,t=>String.fromCharCode(t)).join(\"\"):U(this)}},B=class{encoding=\"utf-8\";encode(n=\"\"){" +
  "return d(String(n))}},N=class{encoding=\"utf-8\";constructor(n=\"utf-8\"){if(!/^utf-?8$/i.test(n))throw " +
  "new RangeError(`The encoding ${n} is not supported: only utf-8 is.`)}decode(n=new ArrayBuffer(0)){re" +
  "turn n instanceof ArrayBuffer?U(new Uint8Array(n)):U(new Uint8Array(n.buffer,n.byteOffset,n.byteLeng" +
  "th))}};var le={};Q(le,{appendFileSync:()=>We,closeSync:()=>ze,existsSync:()=>ue,mkdirSync:()=>Je,ope" +
  "nSync:()=>Pe,promises:()=>fe,readFileSync:()=>w,readSync:()=>dn,readdirSync:()=>He,renameSync:()=>Ge" +
  ",rmSync:()=>ce,rmdirSync:()=>gn,statSync:()=>Ye,truncateSync:()=>pn,unlinkSync:()=>qe,writeFileSync:" +
  "()=>Ve,writeSync:()=>mn});var I=1,un=4,De=8,Ce={r:{how:0,reads:!0,writes:!1,appends:!1},\"r+\":{how:0," +
  "reads:!0,writes:!0,appends:!1},w:{how:I|De,reads:!1,writes:!0,appends:!1},wx:{how:I|un,reads:!1,writ" +
  "es:!0,appends:!1},\"w+\":{how:I|De,reads:!0,writes:!0,appends:!1},a:{how:I,reads:!1,writes:!0,appends:" +
  "!0},\"a+\":{how:I,reads:!0,writes:!0,appends:!0}},cn={\"/dev/stdin\":0,\"/dev/stdout\":1,\"/dev/stderr\":2}," +
  "fn=e=>typeof e==\"string\"?e:e?.encoding,ae=e=>typeof e==\"string\"?d(e):e,y=e=>String(e).startsWith(\"fi" +
  "le://\")?decodeURIComponent(String(e).slice(7)):String(e);function Pe(e,n=\"r\"){let t=y(e),r=cn[t];if(" +
  "r!==void 0)return r;let i=Ce[n];if(!i)throw new TypeError(`The flag ${n} is not known: use ${Object." +
  "keys(Ce).join(\", \")}.`);return ee(t,i)}function ze(e){e>2&&ne(e)}function Y(e,n,t){if(typeof e==\"num" +
  "ber\")return t(e);let r=Pe(e,n);try{return t(r)}finally{ze(r)}}function ln(e){let n=[];for(let t=6553" +
  "6;;t=Math.min(2*t,2**24)){let r=new Uint8Array(t),i=R(e,r);if(i===0)return p.concat(n);n.push(r.suba" +
  "rray(0,i))}}function w(e,n){let t=Y(e,\"r\",ln),r=fn(n);return r===void 0?t:t.toString(r)}function Ve(" +
  "e,n,t){let r=(typeof t==\"object\"?t.flag:void 0)??\"w\";Y(e,r,i=>b(i,ae(n)))}function We(e,n){Y(e,\"a\",t" +
  "=>b(t,ae(n)))}function dn(e,n,t=0,r=n.length-t,i){return typeof i==\"number\"&&te(e,i,0),R(e,n.subarra" +
  "y(t,t+r))}function mn(e,n,t,r,i){let s=typeof n==\"string\"?t:i;typeof s==\"number\"&&te(e,s,0);let c=ae" +
  "(n),g=typeof n==\"string\"?0:t??0,a=c.subarray(g,typeof n==\"string\"||r===void 0?void 0:g+r);return b(e" +
  ",a),a.length}function ue(e){try{return V(y(e)),!0}catch{return!1}}function Ye(e){let{size:n,isFolder" +
  ":t}=V(y(e));return{size:n,isDirectory:()=>t,isFile:()=>!t,isSymbolicLink:()=>!1}}function He(e,n){le" +
  "t t=re(y(e));return n?.withFileTypes?t.map(({name:r,isFolder:i})=>({name:r,isDirectory:()=>i,isFile:" +
  "()=>!i})):t.map(({name:r})=>r).sort()}function Je(e,n){let t=y(e);if(typeof n!=\"object\"||!n.recursiv" +
  "e){ie(t);return}let r=t.split(\"/\");for(let i=1;i<=r.length;i++){let s=r.slice(0,i).join(\"/\");s!==\"\"&" +
  "&!ue(s)&&ie(s)}}function ce(e,n){let t=y(e);if(!(n?.force&&!ue(t))){if(!V(t).isFolder){oe(t);return}" +
  "if(n?.recursive)for(let r of re(t))ce(`${t}/${r.name}`,n);se(t)}}var qe=e=>oe(y(e)),gn=e=>se(y(e)),G" +
  "e=(e,n)=>Re(y(e),y(n)),pn=(e,n=0)=>Y(e,\"r+\",t=>Fe(t,n)),fe=Object.fromEntries(Object.entries({readFi" +
  "le:w,writeFile:Ve,appendFile:We,stat:Ye,readdir:He,mkdir:Je,rm:ce,unlink:qe,rename:Ge}).map(([e,n])=" +
  ">[e,async(...t)=>n(...t)]));var yn=e=>{let n=Object.getPrototypeOf(e);return n===null||n===Object.pr" +
  "ototype},Xe=e=>e.includes(\"'\")&&!e.includes('\"')?JSON.stringify(e):`'${JSON.stringify(e).slice(1,-1)" +
  ".replaceAll('\\\\\"','\"').replaceAll(\"'\",\"\\\\'\")}'`;function h(e,n=2,t=[]){if(typeof e==\"string\")return " +
  "Xe(e);if(typeof e==\"bigint\")return`${e}n`;if(Object.is(e,-0))return\"-0\";if(typeof e==\"function\")retu" +
  "rn`[${bn(e)?\"class\":\"Function\"}: ${e.name||\"(anonymous)\"}]`;if(typeof e!=\"object\"||e===null)return S" +
  "tring(e);if(t.includes(e))return\"[Circular]\";if(e instanceof Error)return de(e);if(e instanceof Date" +
  ")return Number.isNaN(e.getTime())?\"Invalid Date\":e.toISOString();if(e instanceof RegExp)return Strin" +
  "g(e);if(e instanceof Promise)return\"Promise { ... }\";let r=a=>h(a,n-1,[...t,e]),i=e,s=e.constructor?" +
  ".name??\"\",c=Array.isArray(e)||ArrayBuffer.isView(e)&&!(e instanceof DataView);if(n<0&&(c?i.length:Ob" +
  "ject.keys(e).length)>0)return c?\"[Array]\":`[${s||\"Object\"}]`;if(c){let a=Array.from({length:Math.min" +
  "(i.length,100)},(S,F)=>r(i[F]));return i.length>100&&a.push(`... ${i.length-100} more items`),H(Arra" +
  "y.isArray(e)?\"\":`${s}(${i.length}) `,a,\"[]\")}if(e instanceof Map)return H(`Map(${e.size}) `,[...e].m" +
  "ap(([a,S])=>`${r(a)} => ${r(S)}`),\"{}\");if(e instanceof Set)return H(`Set(${e.size}) `,[...e].map(r)" +
  ",\"{}\");let g=Object.entries(e).map(([a,S])=>`${/^[\\w$]+$/.test(a)?a:Xe(a)}: ${r(S)}`);return H(yn(e)" +
  "?\"\":`${s} `,g,\"{}\")}var bn=e=>String(e).startsWith(\"class\");function H(e,n,[t,r]){if(n.length===0)re" +
  "turn`${e}${t}${r}`;let i=`${e}${t} ${n.join(\", \")} ${r}`;return i.length<=72&&!i.includes(`\n`)?i:`${" +
  "e}${t}\n  ${n.join(`,\n`).replaceAll(`\n`,`\n  `)}\n${r}`}function de(e){let n=`${e.name}: ${e.message}`," +
  "r=(e.stack??\"\").split(`\n`).filter(s=>s!==\"\"&&!/\\(\\$:|\\(native\\)/.test(s)).join(`\n`),i=r.startsWith(n" +
  ")?r:[n,r].filter(s=>s!==\"\").join(`\n`);return e.cause===void 0?i:`${i}\n  [cause]: ${h(e.cause)}`}func" +
  "tion me(...e){let n=[...e],t=[];if(typeof n[0]==\"string\"&&n.length>1){let r=n.shift();t.push(r.repla" +
  "ce(/%[sdifjoOc%]/g,i=>{if(i===\"%%\")return\"%\";if(n.length===0)return i;let s=n.shift();return i===\"%s" +
  "\"?typeof s==\"string\"?s:h(s,0):i===\"%d\"||i===\"%f\"?String(Number(s)):i===\"%i\"?String(Math.trunc(Number" +
  "(s))):i===\"%j\"?JSON.stringify(s)??\"undefined\":i===\"%c\"?\"\":h(s,4)}))}for(let r of n)t.push(typeof r==" +
  "\"string\"?r:h(r));return t.join(\" \")}var be={};Q(be,{basename:()=>xn,dirname:()=>ye,extname:()=>An,is" +
  "Absolute:()=>Ke,join:()=>hn,normalize:()=>ge,resolve:()=>pe,sep:()=>wn});var wn=\"/\";function ge(e){l" +
  "et n=[];for(let r of e.split(\"/\"))r===\"\"||r===\".\"||(r!==\"..\"||n.length===0||n.at(-1)===\"..\"?(r!==\".." +
  "\"||!e.startsWith(\"/\"))&&n.push(r):n.pop());let t=n.join(\"/\");return e.startsWith(\"/\")?`/${t}`:t||\".\"" +
  "}var hn=(...e)=>ge(e.filter(n=>n!==\"\").join(\"/\")),Ke=e=>e.startsWith(\"/\"),pe=(...e)=>ge(`/${e.slice(" +
  "Math.max(0,e.findLastIndex(Ke))).join(\"/\")}`),ye=e=>{let n=e.replace(/\\/+$/,\"\").lastIndexOf(\"/\");ret" +
  "urn n<0?\".\":e.slice(0,n)||\"/\"},xn=(e,n=\"\")=>{let t=e.replace(/\\/+$/,\"\").split(\"/\").at(-1);return n!=" +
  "=\"\"&&t!==n&&t.endsWith(n)?t.slice(0,-n.length):t},An=e=>/(?<=[^/])\\.[^./]*$/.exec(e)?.[0]??\"\";var Qe" +
  "=e=>({fd:e,isTTY:!1,write(n){return b(e,typeof n==\"string\"?d(n):n),!0},end(n){n!==void 0&&this.write" +
  "(n)},on(){return this}}),kn={fd:0,isTTY:!1,encoding:void 0,setEncoding(e){return this.encoding=e,thi" +
  "s},resume(){return this},on(e,n){return e===\"data\"&&Promise.resolve().then(()=>{let t=w(0,this.encod" +
  "ing);t.length>0&&n(t)}),(e===\"end\"||e===\"close\")&&Promise.resolve().then(()=>Promise.resolve().then(" +
  "()=>n())),this},async*[Symbol.asyncIterator](){for(;;){let e=new p(65536),n=R(0,e);if(n===0)return;l" +
  "et t=new p(e.subarray(0,n));yield this.encoding===void 0?t:t.toString()}}},we=()=>{},he,T={get argv(" +
  "){return he??=W(),he},set argv(e){he=e},env:Object.fromEntries(Be().map(e=>[e.slice(0,e.indexOf(\"=\")" +
  "),e.slice(e.indexOf(\"=\")+1)])),platform:\"wasi\",arch:\"wasm32\",version:\"v24.0.0\",versions:{node:\"24.0." +
  "0\"},pid:1,exitCode:void 0,stdin:kn,stdout:Qe(1),stderr:Qe(2),cwd:()=>\"/\",exit:e=>v(e??T.exitCode??0)" +
  ",nextTick:(e,...n)=>{Promise.resolve().then(()=>e(...n))},hrtime:Object.assign(()=>[0,0],{bigint:()=" +
  ">0n}),memoryUsage:()=>({rss:0,heapTotal:0,heapUsed:0,external:0}),on:we,once:we,emitWarning:we};var " +
  "xe={};Q(xe,{createInterface:()=>Sn});function Sn(){let e=()=>{let i=w(0,\"utf8\").split(/\\r?\\n/);retur" +
  "n i.at(-1)===\"\"&&i.pop(),i},n={line:[],close:[]},t=!1;return{on(r,i){return n[r]?.push(i),t||(t=!0,P" +
  "romise.resolve().then(()=>{for(let s of e())for(let c of n.line??[])c(s);for(let s of n.close??[])s(" +
  ")})),this},close(){},async*[Symbol.asyncIterator](){yield*e()}}}var D=new Map,J=0,M=0;function Ae(e," +
  "n,t,r){let i=Math.max(0,Number(n)||0);return J++,D.set(J,{id:J,due:M+i,every:t?Math.max(1,i):void 0," +
  "run:()=>e(...r)}),J}var ke=(e,n,...t)=>Ae(e,n,!1,t),Se=(e,n,...t)=>Ae(e,n,!0,t),Oe=(e,...n)=>Ae(e,0," +
  "!1,n),E=e=>{D.delete(e)};function Ue(){let e;for(let n of D.values())(!e||n.due<e.due)&&(e=n);return" +
  " e?(e.due>M&&(Ie(e.due-M),M=e.due),D.delete(e.id),e.every!==void 0&&D.set(e.id,{...e,due:M+e.every})" +
  ",e.run(),!0):!1}var Ze=e=>(...n)=>b(e,d(`${me(...n)}\n`)),[j,q]=[Ze(1),Ze(2)],$e=()=>{},On={log:j,inf" +
  "o:j,debug:j,table:j,dir:e=>j(h(e)),error:q,warn:q,trace:q,assert:(e,...n)=>{e||q(\"Assertion failed\"," +
  "...n)},time:$e,timeEnd:$e,group:j,groupEnd:$e},X={getRandomValues:e=>(Ne(new Uint8Array(e.buffer,e.b" +
  "yteOffset,e.byteLength)),e),randomBytes:e=>X.getRandomValues(new p(e))},C=new Uint32Array(1024),G=C." +
  "length;Math.random=()=>(G===C.length&&(X.getRandomValues(C),G=0),(C[G++]*2**21+(C[G++]>>>11))/2**53)" +
  ";var _e={fs:le,\"fs/promises\":fe,process:T,path:be,readline:xe,buffer:{Buffer:p},crypto:X,os:{EOL:`\n`" +
  ",cpus:()=>[{}],platform:()=>\"wasi\",tmpdir:()=>\"/tmp\"},util:{inspect:h,format:me,TextEncoder:B,TextDe" +
  "coder:N},timers:{setTimeout:ke,setInterval:Se,setImmediate:Oe,clearTimeout:E,clearInterval:E}};funct" +
  "ion Te(e){let n=_e[e.replace(/^node:/,\"\")];if(n)return n;throw Object.assign(new Error(`Cannot find " +
  "module '${e}': there is ${Object.keys(_e).join(\", \")}, and what is bundled.`),{code:\"MODULE_NOT_FOUN" +
  "D\"})}var Un={console:On,process:T,require:Te,crypto:X,Buffer:p,TextEncoder:B,TextDecoder:N,setTimeou" +
  "t:ke,setInterval:Se,setImmediate:Oe,clearTimeout:E,clearInterval:E,clearImmediate:E,global:globalThi" +
  "s,module:{exports:{}},exports:{}};for(let[e,n]of Object.entries(Un))Object.defineProperty(globalThis" +
  ",e,{value:n,writable:!0,configurable:!0});var ve=new Map;function en(e){let n=e instanceof Error?de(" +
  "e):`Uncaught ${h(e)}`;return b(2,d(`${n}\n`)),v(1)}function $n(e,n){let t=e.replace(/^node:/,\"\");if(n" +
  "!==void 0)return/^\\.{0,2}\\//.test(e)?pe(\"/\",ye(n),e):(Te(t),t);if(e.startsWith(\"/\")){let{calls:i}=O," +
  "s=w(e,\"utf8\");return O.calls=i,s}let r=Object.keys(Te(t)).filter(i=>i!==\"default\");return`const it =" +
  " require(\"${t}\"); export default it; export const { ${r.join(\", \")} } = it;`}var P=\"new\";function vn" +
  "(){let[,e=\"\",...n]=W();P=e===\"--prepare\"?\"preparing\":\"running\",O.calls=0,P===\"running\"?Z(w(e,\"utf8\")" +
  ",e):n.length>0&&Z(n.map(t=>`import ${JSON.stringify(t)};`).join(\"\"),\"/prepare\")}function Tn(e,n,t){i" +
  "f(e!==void 0)return t?ve.delete(e):ve.set(e,n),1;try{if(P===\"new\")return vn(),1;for(let r of ve.valu" +
  "es())en(r);if(P===\"preparing\")return(O.calls>0||Ue())&&v(1),P=\"new\",0;if(Ue())return 1}catch(r){en(r" +
  ")}return T.exitCode&&v(T.exitCode),0}Ee(Tn,$n);})();";
