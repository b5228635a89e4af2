// Built from prelude/ by scripts/generate.ts. Do not edit.
export const preludeText =
  "\"use strict\";(()=>{var zn=Object.defineProperty;var ye=(e,n)=>{for(var t in n)zn(e,t,{get:n[t],enume" +
  "rable:!0})};var Vn=$,d={read:10,write:11,close:12,seek:13,setSize:14,readFolder:15,open:16,stat:17,m" +
  "akeFolder:18,removeFolder:19,unlink:20,rename:21,argumentSizes:22,arguments:23,variableSizes:24,vari" +
  "ables:25,random:26,poll:27,exit:28},E={calls:0};function f(e,...n){return e>=d.read&&E.calls++,Vn(e," +
  "...n)}Reflect.deleteProperty(globalThis,\"$\");var Ke=(e,n)=>{f(0,e,n)},be=(e,n)=>f(1,e,n),L=e=>f(2,e)" +
  ",S=e=>new Uint8Array(f(3,e)),he=new ArrayBuffer(1024),b=new DataView(he),p=L(he);function R(e){retur" +
  "n e.length===0?\"\":f(4,L(e.buffer)+e.byteOffset,e.length)}var _n={8:[\"EBADF\",\"bad file descriptor\"],2" +
  "0:[\"EEXIST\",\"file already exists\"],22:[\"EFBIG\",\"file too large\"],28:[\"EINVAL\",\"invalid argument\"],31" +
  ":[\"EISDIR\",\"illegal operation on a directory\"],33:[\"EMFILE\",\"too many open files\"],37:[\"ENAMETOOLONG" +
  "\",\"name too long\"],44:[\"ENOENT\",\"no such file or directory\"],51:[\"ENOSPC\",\"no space left on device\"]" +
  ",54:[\"ENOTDIR\",\"not a directory\"],55:[\"ENOTEMPTY\",\"directory not empty\"],69:[\"EROFS\",\"read-only file" +
  " system (write to /out or /tmp)\"]};function h(e,n,t){if(e===0)return;let[r,o]=_n[e]??[\"EIO\",`error $" +
  "{e}`],i=t===void 0?\"\":` '${t}'`;throw Object.assign(new Error(`${r}: ${o}, ${n}${i}`),{code:r,errno:" +
  "e,syscall:n,path:t})}function Qe(e){b.setUint32(0,L(e.buffer)+e.byteOffset,!0),b.setUint32(4,e.lengt" +
  "h,!0)}function z(e,n){return n.length===0?0:(Qe(n),h(f(d.read,e,p,1,p+8),\"read\"),b.getUint32(8,!0))}" +
  "function w(e,n){n.length!==0&&(Qe(n),h(f(d.write,e,p,1,p+8),\"write\"))}var j=3,Q=new Map;function v(e" +
  "){let n=Q.get(e);return n||(Q.size>64&&Q.clear(),n=S(e===\"\"?\".\":e),Q.set(e,n)),[L(n.buffer),n.length" +
  "]}function we(e,{how:n,reads:t,writes:r,appends:o}){let i=(t?2:0)+(r?64:0);return h(f(d.open,j,1,..." +
  "v(e),n,i,i,o?1:0,p),\"open\",e),b.getUint32(0,!0)}var xe=e=>h(f(d.close,e),\"close\");function ke(e,n,t)" +
  "{return h(f(d.seek,e,n,t,p),\"seek\"),Number(b.getBigUint64(0,!0))}var Ze=(e,n)=>h(f(d.setSize,e,n),\"f" +
  "truncate\");function Z(e){return h(f(d.stat,j,1,...v(e),p),\"stat\",e),{size:Number(b.getBigUint64(32,!" +
  "0)),isFolder:b.getUint8(16)===3}}var Hn={how:2,reads:!0,writes:!1,appends:!1};function Oe(e){let n=w" +
  "e(e,Hn),t=new Uint8Array(65536),r=new DataView(t.buffer),o=L(t.buffer),i=[],s=0;try{for(;;){h(f(d.re" +
  "adFolder,n,o,t.length,s,p),\"scandir\",e);let a=b.getUint32(0,!0),c=0;for(;c+24<=a;){let u=r.getUint32" +
  "(c+16,!0),m=c+24+u;if(m>a)break;let l=R(t.subarray(c+24,m));s=Number(r.getBigUint64(c,!0)),l!==\".\"&&" +
  "l!==\"..\"&&i.push({name:l,isFolder:r.getUint8(c+20)===3}),c=m}if(a<t.length)return i}}finally{xe(n)}}" +
  "var $e=e=>h(f(d.makeFolder,j,...v(e)),\"mkdir\",e),Ae=e=>h(f(d.removeFolder,j,...v(e)),\"rmdir\",e),Se=e" +
  "=>h(f(d.unlink,j,...v(e)),\"unlink\",e),en=(e,n)=>h(f(d.rename,j,...v(e),j,...v(n)),\"rename\",e);functi" +
  "on nn(e,n){f(e,p,p+4);let[t,r]=[b.getUint32(0,!0),b.getUint32(4,!0)];if(t===0)return[];let o=new Uin" +
  "t32Array(t),i=new Uint8Array(r),s=L(i.buffer);return f(n,L(o.buffer),s),Array.from(o,a=>R(i.subarray" +
  "(a-s,i.indexOf(0,a-s))))}var ee=()=>nn(d.argumentSizes,d.arguments),tn=()=>nn(d.variableSizes,d.vari" +
  "ables);function rn(e){e.length>0&&f(d.random,L(e.buffer)+e.byteOffset,e.length)}function Ue(e){new U" +
  "int8Array(he,0,48).fill(0),b.setUint32(16,1,!0),b.setBigUint64(24,BigInt(Math.ceil(e*1e6)),!0),f(d.p" +
  "oll,p,p+64,1,p+128)}function ne(e){throw f(d.exit,e),new Error(\"exit\")}var V=\"ABCDEFGHIJKLMNOPQRSTUV" +
  "WXYZabcdefghijklmnopqrstuvwxyz0123456789+/\";function sn(e){let n=\"\";for(let t=0;t<e.length;t+=3){let" +
  " r=e.length-t,o=(e[t]??0)<<16|(e[t+1]??0)<<8|(e[t+2]??0);n+=V[o>>18]+V[o>>12&63],n+=r>1?V[o>>6&63]:\"" +
  "=\",n+=r>2?V[o&63]:\"=\"}return n}function an(e){let n=[],t=0,r=0;for(let o of e.replaceAll(\"-\",\"+\").re" +
  "placeAll(\"_\",\"/\")){let i=V.indexOf(o);i<0||(t=(t<<6|i)&16777215,r+=6,!(r<8)&&(r-=8,n.push(t>>r&255))" +
  ")}return n}var Ee=e=>e.split(\"\").map(n=>n.charCodeAt(0)),Le=e=>Array.from(e,n=>String.fromCharCode(n" +
  ")).join(\"\"),cn={from:Ee,to:Le},qn={utf8:{from:S,to:R},hex:{from:e=>(e.match(/../g)??[]).map(n=>Numbe" +
  "r.parseInt(n,16)),to:e=>Array.from(e,n=>n.toString(16).padStart(2,\"0\")).join(\"\")},base64:{from:an,to" +
  ":sn},base64url:{from:an,to:e=>sn(e).replaceAll(\"+\",\"-\").replaceAll(\"/\",\"_\").replaceAll(\"=\",\"\")},lati" +
  "n1:cn,binary:cn,ascii:{from:Ee,to:e=>Le(e.map(n=>n&127))},utf16le:{from:e=>new Uint8Array(Uint16Arra" +
  "y.from(Ee(e)).buffer),to:e=>Le(new Uint16Array(Uint8Array.from(e).buffer,0,e.length>>1))}};function " +
  "un(e){let n=typeof e==\"string\"&&e!==\"\"?e:\"utf8\",t=qn[n.toLowerCase().replace(\"-\",\"\").replace(\"ucs2\"," +
  "\"utf16le\")];if(t===void 0)throw new TypeError(`Unknown encoding: ${n}`);return t}function y(e,n){if(" +
  "ArrayBuffer.isView(e))return new Uint8Array(e.buffer,e.byteOffset,e.byteLength);if(typeof e!=\"string" +
  "\")throw new TypeError(`The data must be a string or a typed array, not ${typeof e}.`);let t=un(n).fr" +
  "om(e);return t instanceof Uint8Array?t:Uint8Array.from(t)}var g=class e extends Uint8Array{static fr" +
  "om(n,t,r){return n instanceof ArrayBuffer?new e(n,t,r):new e(typeof n==\"string\"?y(n,t):Uint8Array.fr" +
  "om(n))}static alloc(n,t=0){if(typeof t==\"number\")return new e(n).fill(t);let r=y(t);return new e(n)." +
  "map((o,i)=>r[i%r.length]??0)}static concat(n,t=n.reduce((r,o)=>r+o.length,0)){let r=new e(t),o=0;for" +
  "(let i of n)o<t&&r.set(i.subarray(0,t-o),o),o+=i.length;return r}static isBuffer(n){return n instanc" +
  "eof e}static byteLength(n,t){return(typeof n==\"string\"?y(n,t):n).byteLength}slice(n,t){return this.s" +
  "ubarray(n,t)}indexOf(n,t){if(typeof n==\"number\")return super.indexOf(n,t);let r=y(n),o=super.indexOf" +
  "(r[0],t);for(;o>=0&&r.some((i,s)=>i!==this[o+s]);)o=super.indexOf(r[0],o+1);return o}includes(n,t){r" +
  "eturn this.indexOf(n,t)>=0}toString(n,t,r){return un(n).to(this.subarray(t,r))}toJSON(){return{type:" +
  "\"Buffer\",data:[...this]}}};for(let e of\"Int8 UInt8 Int16 UInt16 Int32 UInt32 BigInt64 BigUInt64 Floa" +
  "t Double\".split(\" \")){let n=e.replace(\"UInt\",\"Uint\").replace(\"Float\",\"Float32\").replace(\"Double\",\"Fl" +
  "oat64\"),t=Number(n.replace(/\\D/g,\"\"))/8,r=(o,{buffer:i,byteOffset:s,length:a},...c)=>Reflect.get(Dat" +
  "aView.prototype,o+n).apply(new DataView(i,s,a),c);for(let o of t===1?[\"\"]:[\"LE\",\"BE\"])Object.assign(" +
  "g.prototype,{[`read${e}${o}`](i=0){return r(\"get\",this,i,o===\"LE\")},[`write${e}${o}`](i,s=0){return " +
  "r(\"set\",this,s,i,o===\"LE\"),s+t}})}var _=class{encoding=\"utf-8\";encode(n=\"\"){return S(String(n))}},H=" +
  "class{encoding=\"utf-8\";constructor(n=\"utf-8\"){if(!/^utf-?8$/i.test(n))throw new RangeError(`The enco" +
  "ding ${n} is not supported: only utf-8 is.`)}decode(n=new ArrayBuffer(0)){return n instanceof ArrayB" +
  "uffer?R(new Uint8Array(n)):R(new Uint8Array(n.buffer,n.byteOffset,n.byteLength))}};function q(e,n,[t" +
  ",r],o){if(n.length===0)return`${e}${t}${r}`;let i=n.join(\", \");return i.length+o+e.length+13<=80&&!i" +
  ".includes(`\n`)?`${e}${t} ${i} ${r}`:je(e,n,`${t}${r}`)}var je=(e,n,[t,r])=>`${e}${t}\n  ${n.join(`,\n`" +
  ").replaceAll(`\n`,`\n  `)}\n${r}`;function fn(e,n,t,r){if(e.length<=6)return;let o=e.reduce((m,{length:" +
  "l})=>m+l+2,0),i=Math.max(...e.map(({length:m})=>m))+2;if(3*i+t>=80||o/i<=5&&i>8)return;let s=Math.ma" +
  "x(i-3-Math.sqrt(i-o/(e.length+Number(r))),1),a=Math.round(Math.sqrt(2.5*s*e.length)/s),c=Math.min(a," +
  "Math.floor((80-t)/i),12);if(c<=1)return;let u=Array.from({length:c},(m,l)=>Math.max(...e.filter((O,A" +
  ")=>A%c===l).map(({length:O})=>O)));return Array.from({length:Math.ceil(e.length/c)},(m,l)=>e.slice(l" +
  "*c,(l+1)*c).map((A,I)=>{let P=u[I];return n?`${A.padStart(P)}, `:`${A}, `.padEnd(P+2)}).join(\"\").tri" +
  "mEnd().slice(0,-1))}function ln(e){let[n=[],...t]=e,r=n.map((s,a)=>e.reduce((c,u)=>Math.max(c,u[a]?." +
  "length??0),0)),o=([s,a,c])=>`${s}${r.map(u=>\"\\u2500\".repeat(u+2)).join(a)}${c}`,i=s=>`\\u2502 ${r.map" +
  "((a,c)=>(s[c]??\"\").padEnd(a)).join(\" \\u2502 \")} \\u2502`;return[o(\"\\u250C\\u252C\\u2510\"),i(n),o(\"\\u251" +
  "C\\u253C\\u2524\"),...t.map(i),o(\"\\u2514\\u2534\\u2518\")].join(`\n`)}var Yn=2,dn=100,Jn=e=>{let n=Object.g" +
  "etPrototypeOf(e);return n===null||n===Object.prototype},mn=e=>e.includes(\"'\")&&!e.includes('\"')?JSON" +
  ".stringify(e):`'${JSON.stringify(e).slice(1,-1).replaceAll('\\\\\"','\"').replaceAll(\"'\",\"\\\\'\")}'`;funct" +
  "ion x(e,n=Yn,t=[]){if(typeof e==\"string\")return mn(e);if(typeof e==\"bigint\")return`${e}n`;if(Object." +
  "is(e,-0))return\"-0\";if(typeof e==\"function\")return`[${Gn(e)?\"class\":\"Function\"}: ${e.name||\"(anonymo" +
  "us)\"}]`;if(typeof e!=\"object\"||e===null)return String(e);if(t.includes(e))return\"[Circular]\";if(e in" +
  "stanceof Error)return ve(e);if(e instanceof Date)return Number.isNaN(e.getTime())?\"Invalid Date\":e.t" +
  "oISOString();if(e instanceof RegExp)return String(e);if(e instanceof g){let u=e.length>50?` ... ${e." +
  "length-50} more bytes`:\"\";return`<Buffer ${e.toString(\"hex\").slice(0,100).match(/../g)?.join(\" \")??\"" +
  "\"}${u}>`}if(e instanceof Promise)return\"Promise { ... }\";let r=u=>x(u,n-1,[...t,e]),o=e,i=e.construc" +
  "tor?.name??\"\",s=Array.isArray(e)||ArrayBuffer.isView(e)&&!(e instanceof DataView);if(n<0&&(s?o.lengt" +
  "h:Object.keys(e).length)>0)return s?\"[Array]\":`[${i||\"Object\"}]`;let a=2*t.length;if(s){let u=Array." +
  "from({length:Math.min(o.length,dn)},(pe,Pn)=>o[Pn]),m=u.map(r),l=o.length-dn,O=l>0?[`... ${l} more i" +
  "tem${l>1?\"s\":\"\"}`]:[],A=Array.isArray(e)?\"\":`${i}(${o.length}) `,I=u.every(pe=>typeof pe==\"number\"||" +
  "typeof pe==\"bigint\"),P=fn(m,I,a,l>0);return P?je(A,[...P,...O],\"[]\"):q(A,[...m,...O],\"[]\",a)}if(e in" +
  "stanceof Map){let u=[...e].map(([m,l])=>`${r(m)} => ${r(l)}`);return q(`Map(${e.size}) `,u,\"{}\",a)}i" +
  "f(e instanceof Set)return q(`Set(${e.size}) `,[...e].map(r),\"{}\",a);let c=Object.entries(e).map(([u," +
  "m])=>`${/^[a-z_]\\w*$/i.test(u)?u:mn(u)}: ${r(m)}`);return q(Jn(e)?\"\":`${i} `,c,\"{}\",a)}var Gn=e=>Str" +
  "ing(e).startsWith(\"class\");function ve(e){let n=`${e.name}: ${e.message}`,r=(e.stack??\"\").split(`\n`)" +
  ".filter(i=>i!==\"\"&&!/\\(\\$:|\\(native\\)/.test(i)).join(`\n`),o=r.startsWith(n)?r:[n,r].filter(i=>i!==\"\"" +
  ").join(`\n`);return e.cause===void 0?o:`${o}\n  [cause]: ${x(e.cause)}`}function te(...e){let n=[...e]" +
  ",t=[];if(typeof n[0]==\"string\"&&n.length>1){let r=n.shift();t.push(r.replace(/%[sdifjoOc%]/g,o=>{if(" +
  "o===\"%%\")return\"%\";if(n.length===0)return o;let i=n.shift();return o===\"%s\"?typeof i==\"string\"?i:x(i" +
  ",0):o===\"%d\"||o===\"%f\"?String(Number(i)):o===\"%i\"?String(Math.trunc(Number(i))):o===\"%j\"?JSON.string" +
  "ify(i)??\"undefined\":o===\"%c\"?\"\":x(i,4)}))}for(let r of n)t.push(typeof r==\"string\"?r:x(r));return t." +
  "join(\" \")}var J=\"\",gn=e=>(...n)=>{let t=te(...n);w(e,S(`${J===\"\"?t:t.replace(/^/gm,J)}\n`))},[T,re]=[" +
  "gn(1),gn(2)],pn=()=>{},Y=e=>typeof e==\"object\"&&e!==null;function Xn(e,n){if(!Y(e)||e instanceof Map" +
  "||e instanceof Set){T(e);return}let t=Object.values(e),r=n??[...new Set(t.filter(Y).flatMap(Object.k" +
  "eys))],o=Object.entries(e).map(([i,s])=>[i,...r.map(a=>Y(s)&&a in s?x(s[a],0):\"\"),Y(s)?\"\":x(s)]);T(l" +
  "n([[\"(index)\",...r,...t.every(Y)?[]:[\"Values\"]],...o]))}var yn={log:T,info:T,debug:T,table:Xn,dir:(e" +
  ",{depth:n}={})=>T(x(e,n===null?Number.POSITIVE_INFINITY:n)),error:re,warn:re,trace:re,assert:(e,...n" +
  ")=>{e||re(\"Assertion failed\",...n)},time:pn,timeEnd:pn,group:(...e)=>{e.length>0&&T(...e),J+=\"  \"},g" +
  "roupEnd:()=>{J=J.slice(2)}};var Ie={};ye(Ie,{appendFileSync:()=>xn,closeSync:()=>ie,existsSync:()=>F" +
  "e,mkdirSync:()=>$n,openSync:()=>oe,promises:()=>rt,readFileSync:()=>D,readSync:()=>et,readdirSync:()" +
  "=>On,renameSync:()=>Sn,rmSync:()=>Be,rmdirSync:()=>nt,statSync:()=>kn,truncateSync:()=>tt,unlinkSync" +
  ":()=>An,writeFileSync:()=>wn,writeSync:()=>De});var G=1,Kn=4,bn=8,hn={r:{how:0,reads:!0,writes:!1,ap" +
  "pends:!1},\"r+\":{how:0,reads:!0,writes:!0,appends:!1},w:{how:G|bn,reads:!1,writes:!0,appends:!1},wx:{" +
  "how:G|Kn,reads:!1,writes:!0,appends:!1},\"w+\":{how:G|bn,reads:!0,writes:!0,appends:!1},a:{how:G,reads" +
  ":!1,writes:!0,appends:!0},\"a+\":{how:G,reads:!0,writes:!0,appends:!0}},Qn={\"/dev/stdin\":0,\"/dev/stdou" +
  "t\":1,\"/dev/stderr\":2},Te=e=>typeof e==\"string\"?e:e?.encoding,U=e=>String(e).startsWith(\"file://\")?de" +
  "codeURIComponent(String(e).slice(7)):String(e);function oe(e,n=\"r\"){let t=U(e),r=Qn[t];if(r!==void 0" +
  ")return r;let o=hn[n];if(!o)throw new TypeError(`The flag ${n} is not known: use ${Object.keys(hn).j" +
  "oin(\", \")}.`);return we(t,o)}function ie(e){e>2&&xe(e)}function se(e,n,t){if(typeof e==\"number\")retu" +
  "rn t(e);let r=oe(e,n);try{return t(r)}finally{ie(r)}}function Zn(e){let n=[];for(let t=65536;;t=Math" +
  ".min(2*t,2**24)){let r=new Uint8Array(t),o=z(e,r);if(o===0)return g.concat(n);n.push(r.subarray(0,o)" +
  ")}}function D(e,n){let t=se(e,\"r\",Zn),r=Te(n);return r===void 0?t:t.toString(r)}function wn(e,n,t){l" +
  "et r=(typeof t==\"object\"?t.flag:void 0)??\"w\";se(e,r,o=>w(o,y(n,Te(t))))}function xn(e,n,t){se(e,\"a\"," +
  "r=>w(r,y(n,Te(t))))}function et(e,n,t=0,r=n.byteLength-t,o){return typeof o==\"number\"&&ke(e,o,0),z(e" +
  ",y(n).subarray(t,t+r))}function De(e,n,t,r,o){let i=typeof n==\"string\"?t:o;typeof i==\"number\"&&ke(e," +
  "i,0);let s=y(n),a=typeof n==\"string\"?0:t??0,c=s.subarray(a,typeof n==\"string\"||r===void 0?void 0:a+r" +
  ");return w(e,c),c.length}function Fe(e){try{return Z(U(e)),!0}catch{return!1}}function kn(e){let{siz" +
  "e:n,isFolder:t}=Z(U(e));return{size:n,isDirectory:()=>t,isFile:()=>!t,isSymbolicLink:()=>!1}}functio" +
  "n On(e,n){let t=Oe(U(e));return n?.withFileTypes?t.map(({name:r,isFolder:o})=>({name:r,isDirectory:(" +
  ")=>o,isFile:()=>!o})):t.map(({name:r})=>r).sort()}function $n(e,n){let t=U(e);if(typeof n!=\"object\"|" +
  "|!n.recursive){$e(t);return}let r=t.split(\"/\");for(let o=1;o<=r.length;o++){let i=r.slice(0,o).join(" +
  "\"/\");i!==\"\"&&!Fe(i)&&$e(i)}}function Be(e,n){let t=U(e);if(!(n?.force&&!Fe(t))){if(!Z(t).isFolder){S" +
  "e(t);return}if(n?.recursive)for(let r of Oe(t))Be(`${t}/${r.name}`,n);Ae(t)}}var An=e=>Se(U(e)),nt=e" +
  "=>Ae(U(e)),Sn=(e,n)=>en(U(e),U(n)),tt=(e,n=0)=>se(e,\"r+\",t=>Ze(t,n)),rt=Object.fromEntries(Object.en" +
  "tries({readFile:D,writeFile:wn,appendFile:xn,stat:kn,readdir:On,mkdir:$n,rm:Be,unlink:An,rename:Sn})" +
  ".map(([e,n])=>[e,async(...t)=>n(...t)]));var Un=\"conun: warning: \";var En=new Set;function ae(e){En." +
  "has(e)||(En.add(e),w(2,S(`\n${Un}${e} may give another result than in Node: the engine has no locale " +
  "data\n`)))}var jn=e=>e===void 0||e===\"en\"||e===\"en-US\",Re=(e,n,t)=>Object.defineProperty(e,n,{value:t" +
  ",writable:!0,configurable:!0});function ot(e,n={}){let{minimumFractionDigits:t=0,maximumFractionDigi" +
  "ts:r=Math.max(t,3),...o}=n;(!jn(e)||Object.keys(o).length>0)&&ae(\"toLocaleString\");let[,i,s,a=\"\",c=\"" +
  "0\"]=/^(-?)(\\d+)(?:\\.(\\d+))?(?:e(.+))?$/.exec(`${this}`)??[];if(s===void 0)return`${this}`.replace(\"I" +
  "nfinity\",\"\\u221E\");let u=Number(c)-a.length+r,[m,l]=[BigInt(s+a),10n**BigInt(Math.abs(u))],O=`${u<0?" +
  "(m+l/2n)/l:m*l}`.padStart(r+1,\"0\"),A=O.length-r,I=O.slice(A).replace(/0+$/,\"\").padEnd(t,\"0\");return`" +
  "${i}${O.slice(0,A).replace(/\\B(?=(\\d{3})+$)/g,\",\")}${I&&`.${I}`}`}var it=`\t\n\\r _-,;:!?.'\"()[]{}@*/\\\\" +
  "&#%\\`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz`,st=\"\\u0301\\u0300\\u0306\\u0302\\u030C\\u030A\\u0308\\u0" +
  "303\\u0327\";function Ln(e){let[n,t,r]=[\"\",\"\",\"\"];for(let o of e.normalize(\"NFD\")){let i=o.toLowerCase" +
  "(),[s,a]=[it.indexOf(i),st.indexOf(o)];s<0&&a<0&&ae(\"localeCompare\"),t+=String.fromCharCode(a+2),!(a" +
  ">=0)&&(n+=s<0?i:String.fromCharCode(s+1),r+=i===o?\"a\":\"b\")}return`${n}\\0${t}\\0${r}`}function at(e,n," +
  "t){(!jn(n)||t!==void 0)&&ae(\"localeCompare\");let[r,o]=[Ln(`${this}`),Ln(`${e}`)];return r<o?-1:+(r>o" +
  ")}function vn(){for(let{prototype:e}of[Number,BigInt])Re(e,\"toLocaleString\",ot);Re(String.prototype," +
  "\"localeCompare\",at);for(let e of[\"toLocaleString\",\"toLocaleDateString\",\"toLocaleTimeString\"]){let n=" +
  "Date.prototype[e];Re(Date.prototype,e,function(){return ae(`Date's ${e}`),n.call(this)})}}var We={};" +
  "ye(We,{basename:()=>ft,dirname:()=>Me,extname:()=>lt,isAbsolute:()=>Tn,join:()=>ut,normalize:()=>Ne," +
  "resolve:()=>Ce,sep:()=>ct});var ct=\"/\";function Ne(e){let n=[];for(let r of e.split(\"/\"))r===\"\"||r==" +
  "=\".\"||(r!==\"..\"||n.length===0||n.at(-1)===\"..\"?(r!==\"..\"||!e.startsWith(\"/\"))&&n.push(r):n.pop());le" +
  "t t=n.join(\"/\");return e.startsWith(\"/\")?`/${t}`:t||\".\"}var ut=(...e)=>Ne(e.filter(n=>n!==\"\").join(\"" +
  "/\")),Tn=e=>e.startsWith(\"/\"),Ce=(...e)=>Ne(`/${e.slice(Math.max(0,e.findLastIndex(Tn))).join(\"/\")}`)" +
  ",Me=e=>{let n=e.replace(/\\/+$/,\"\").lastIndexOf(\"/\");return n<0?\".\":e.slice(0,n)||\"/\"},ft=(e,n=\"\")=>{" +
  "let t=e.replace(/\\/+$/,\"\").split(\"/\").at(-1);return n!==\"\"&&t!==n&&t.endsWith(n)?t.slice(0,-n.length" +
  "):t},lt=e=>/(?<=[^/])\\.[^./]*$/.exec(e)?.[0]??\"\";var N=class{registered=new Map;on(n,t,r=!1){return " +
  "this.registered.set(n,[...this.registered.get(n)??[],{listener:t,once:r}]),this}once(n,t){return thi" +
  "s.on(n,t,!0)}off(n,t){return this.registered.set(n,this.registered.get(n)?.filter(r=>r.listener!==t)" +
  "??[]),this}removeListener(n,t){return this.off(n,t)}emit(n,...t){let r=this.registered.get(n)??[];fo" +
  "r(let{listener:o,once:i}of r)i&&this.off(n,o),o.apply(this,t);return r.length>0}};var X=new Map,ce=0" +
  ",C=0;function Pe(e,n,t,r){let o=Math.max(0,Number(n)||0);return ce++,X.set(ce,{id:ce,due:C+o,every:t" +
  "?Math.max(1,o):void 0,run:()=>e(...r)}),ce}var ze=(e,n,...t)=>Pe(e,n,!1,t),Ve=(e,n,...t)=>Pe(e,n,!0," +
  "t),F=(e,...n)=>Pe(e,0,!1,n),M=e=>{X.delete(e)};function B(){let{calls:e}=E;return Ue(1),E.calls=e,++" +
  "C}var ue=[];function _e(e,...n){ue.push(()=>e(...n))}function fe(){let e=ue.length>0;for(;ue.length>" +
  "0;)ue.shift()?.();return e}function He(){let e;for(let n of X.values())(!e||n.due<e.due)&&(e=n);retu" +
  "rn e?(e.due>C&&(Ue(e.due-C),C=e.due),X.delete(e.id),e.every!==void 0&&X.set(e.id,{...e,due:C+e.every" +
  "}),e.run(),fe(),!0):!1}var Dn=e=>({fd:e,isTTY:!1,write(n,...t){w(e,y(n,t[0]));let r=t.at(-1);return " +
  "typeof r==\"function\"&&_e(r),!0},end(n){n!==void 0&&this.write(n)},on(){return this}}),dt={fd:0,isTTY" +
  ":!1,encoding:void 0,setEncoding(e){return this.encoding=e,this},resume(){return this},on(e,n){return" +
  " e===\"data\"&&Promise.resolve().then(()=>{let t=D(0,this.encoding);t.length>0&&n(t)}),(e===\"end\"||e==" +
  "=\"close\")&&Promise.resolve().then(()=>Promise.resolve().then(()=>n())),this},async*[Symbol.asyncIter" +
  "ator](){let e=this.encoding===void 0?\"\":D(0,this.encoding);for(e!==\"\"&&(yield e);;){let n=new g(6553" +
  "6),t=z(0,n);if(t===0)return;yield new g(n.subarray(0,t))}}},mt=()=>{},qe,Fn;function gt([e,n]=[0,0])" +
  "{let t=Math.round(B()*1e6)-e*1e9-n;return[Math.floor(t/1e9),t%1e9]}var In=new N,Bn=!1;function pt(e)" +
  "{return e!==void 0&&(k.exitCode=e),Bn||(Bn=!0,In.emit(\"exit\",k.exitCode??0)),ne(k.exitCode??0)}var y" +
  "t={get argv(){return qe??=ee(),qe},set argv(e){qe=e},env:Object.fromEntries(tn().map(e=>[e.slice(0,e" +
  ".indexOf(\"=\")),e.slice(e.indexOf(\"=\")+1)])),platform:\"wasi\",arch:\"wasm32\",version:\"v24.0.0\",versions" +
  ":{node:\"24.0.0\"},get pid(){return Fn??=2+Math.floor(Math.random()*2**30),Fn},exitCode:void 0,stdin:d" +
  "t,stdout:Dn(1),stderr:Dn(2),cwd:()=>\"/\",exit:pt,nextTick:_e,hrtime:Object.assign(gt,{bigint:()=>BigI" +
  "nt(Math.round(B()*1e6))}),uptime:()=>B()/1e3,memoryUsage:()=>({rss:0,heapTotal:0,heapUsed:0,external" +
  ":0}),emitWarning:mt},k=Object.setPrototypeOf(yt,In);var Ye={};ye(Ye,{createInterface:()=>bt});functi" +
  "on bt(){let e=()=>{let i=D(0,\"utf8\").split(/\\r?\\n/);return i.at(-1)===\"\"&&i.pop(),i},n={line:[],clos" +
  "e:[]},t=!1,r=()=>{for(let o of n.close?.splice(0)??[])o()};return{on(o,i){return n[o]?.push(i),t||(t" +
  "=!0,Promise.resolve().then(()=>{for(let s of e())for(let a of n.line??[])a(s);r()})),this},close:r,a" +
  "sync*[Symbol.asyncIterator](){yield*e()}}}var Je=class extends N{writableEnded=!1;bytesWritten=0;fd;" +
  "encoding;constructor(n,t){super();let{flags:r=\"w\",encoding:o=\"utf8\",fd:i}=typeof t==\"string\"?{encodi" +
  "ng:t}:t;this.fd=i??oe(n,r),this.encoding=o,F(()=>{this.emit(\"open\",this.fd),this.emit(\"ready\")})}wri" +
  "te(n,t,r){if(this.writableEnded)throw new Error(\"write after end\");let o=typeof t==\"string\"?t:this.e" +
  "ncoding;this.bytesWritten+=De(this.fd,y(n,o));let i=typeof t==\"function\"?t:r;return i&&F(i),!0}end(." +
  "..n){let[t,r]=n.filter(o=>typeof o!=\"function\");return t!==void 0&&this.write(t,r),this.writableEnde" +
  "d?this:(this.writableEnded=!0,ie(this.fd),F(()=>{n.find(o=>typeof o==\"function\")?.(),this.emit(\"fini" +
  "sh\"),this.emit(\"close\")}),this)}close(n){this.end(n)}},Rn=(e,n={})=>new Je(e,n);var me={...Ie,create" +
  "WriteStream:Rn},ge={getRandomValues:e=>(rn(new Uint8Array(e.buffer,e.byteOffset,e.byteLength)),e),ra" +
  "ndomBytes:e=>ge.getRandomValues(new g(e)),createHash:()=>{throw new Error(\"crypto.createHash is not " +
  "available: import a package such as @noble/hashes.\")}},K=new Uint32Array(1024),le=K.length;Math.rand" +
  "om=()=>(le===K.length&&(ge.getRandomValues(K),le=0),(K[le++]*2**21+(K[le++]>>>11))/2**53);vn();var M" +
  "n=Date.now;Date.now=()=>(B(),Mn());var Wn={now:B,timeOrigin:Mn()},Nn={fs:me,\"fs/promises\":me.promise" +
  "s,process:k,path:We,readline:Ye,buffer:{Buffer:g},crypto:ge,perf_hooks:{performance:Wn},os:{EOL:`\n`," +
  "cpus:()=>[{}],platform:()=>\"wasi\",tmpdir:()=>\"/tmp\"},util:{inspect:x,format:te,TextEncoder:_,TextDec" +
  "oder:H},timers:{setTimeout:ze,setInterval:Ve,setImmediate:F,clearTimeout:M,clearInterval:M}};functio" +
  "n Xe(e){let n=Nn[e.replace(/^node:/,\"\")];if(n)return n;throw Object.assign(new Error(`Cannot find mo" +
  "dule '${e}': there is ${Object.keys(Nn).join(\", \")}, and what is bundled.`),{code:\"MODULE_NOT_FOUND\"" +
  "})}var ht={console:yn,process:k,require:Xe,performance:Wn,crypto:ge,Buffer:g,TextEncoder:_,TextDecod" +
  "er:H,setTimeout:ze,setInterval:Ve,setImmediate:F,clearTimeout:M,clearInterval:M,clearImmediate:M,glo" +
  "bal:globalThis,module:{exports:{}},exports:{}};for(let[e,n]of Object.entries(ht))Object.defineProper" +
  "ty(globalThis,e,{value:n,writable:!0,configurable:!0});var de=new Map;function Cn(e){if(W===\"running" +
  "\"&&k.emit(\"uncaughtException\",e))return;let n=e instanceof Error?ve(e):`Uncaught ${x(e)}`;w(2,S(`${n" +
  "}\n`)),k.exit(1)}function wt(e,n){let t=e.replace(/^node:/,\"\");if(n!==void 0)return/^\\.{0,2}\\//.test(" +
  "e)?Ce(\"/\",Me(n),e):(Xe(t),t);if(e.startsWith(\"/\")){let{calls:o}=E,i=me.readFileSync(e,\"utf8\");return" +
  " E.calls=o,i}let r=Object.keys(Xe(t)).filter(o=>o!==\"default\");return`const it = require(\"${t}\"); ex" +
  "port default it; export const { ${r.join(\", \")} } = it;`}var W=\"new\",Ge=!1;function xt(){let[,e=\"\",." +
  "..n]=ee();if(W=e===\"--prepare\"?\"preparing\":\"running\",E.calls=0,W===\"running\"){let t=me.readFileSync(" +
  "e,\"utf8\");be(t,e),/^(import|export)[ {]/m.test(t)||fe()}else n.length>0&&be(n.map(t=>`import ${JSON." +
  "stringify(t)};`).join(\"\"),\"/prepare\")}function kt(e,n,t){if(e!==void 0)return t?de.delete(e):de.set(" +
  "e,n),1;try{if(W===\"new\")return xt(),1;if(fe())return 1;for(let[r,o]of de)return de.delete(r),k.emit(" +
  "\"unhandledRejection\",o,r)||Cn(o),1;if(W===\"preparing\")return(E.calls>0||He())&&ne(1),W=\"new\",0;He()?" +
  "Ge=!1:Ge?k.exit():(Ge=!0,k.emit(\"beforeExit\",k.exitCode??0))}catch(r){Cn(r)}return 1}Ke(kt,wt);})();";
