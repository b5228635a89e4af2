// Built from prelude/ by scripts/generate.ts. Do not edit.
export const preludeText =
  "\"use strict\";(()=>{var fn=Object.defineProperty;var Se=(e,t)=>{for(var n in t)fn(e,n,{get:t[n],enume" +
  "rable:!0})};var ln=$,d={read:10,write:11,close:12,seek:13,setSize:14,readFolder:15,open:16,stat:17,m" +
  "akeFolder:18,removeFolder:19,unlink:20,rename:21,argumentSizes:22,arguments:23,variableSizes:24,vari" +
  "ables:25,random:26,poll:27,exit:28},N={calls:0};function f(e,...t){return e>=d.read&&N.calls++,ln(e," +
  "...t)}Reflect.deleteProperty(globalThis,\"$\");var mt=(e,t)=>{f(0,e,t)},Ae=(e,t)=>f(1,e,t),v=e=>f(2,e)" +
  ",D=e=>new Uint8Array(f(3,e)),De=new ArrayBuffer(1024),b=new DataView(De),g=v(De);function B(e){retur" +
  "n e.length===0?\"\":f(4,v(e.buffer)+e.byteOffset,e.length)}var dn={8:[\"EBADF\",-9,\"bad file descriptor\"" +
  "],20:[\"EEXIST\",-17,\"file already exists\"],22:[\"EFBIG\",-27,\"file too large\"],28:[\"EINVAL\",-22,\"invali" +
  "d argument\"],31:[\"EISDIR\",-21,\"illegal operation on a directory\"],33:[\"EMFILE\",-24,\"too many open fi" +
  "les\"],37:[\"ENAMETOOLONG\",-36,\"name too long\"],44:[\"ENOENT\",-2,\"no such file or directory\"],51:[\"ENOS" +
  "PC\",-28,\"no space left on device\"],54:[\"ENOTDIR\",-20,\"not a directory\"],55:[\"ENOTEMPTY\",-39,\"directo" +
  "ry not empty\"],58:[\"ENOTSUP\",-95,\"operation not supported on socket\"],69:[\"EROFS\",-30,\"read-only fil" +
  "e system (write to /out or /tmp)\"],70:[\"ESPIPE\",-29,\"invalid seek\"],75:[\"EXDEV\",-18,\"cross-device li" +
  "nk not permitted\"]};function h(e,t,n){if(e===0)return;let[r,o,i]=dn[e]??[\"EIO\",-5,`error ${e}`],s=n=" +
  "==void 0?\"\":` '${n}'`;throw Object.assign(new Error(`${r}: ${i}, ${t}${s}`),{code:r,errno:o,syscall:" +
  "t,path:n})}function pt(e){b.setUint32(0,v(e.buffer)+e.byteOffset,!0),b.setUint32(4,e.length,!0)}func" +
  "tion W(e,t){return t.length===0?0:(pt(t),h(f(d.read,e,g,1,g+8),\"read\"),b.getUint32(8,!0))}function w" +
  "(e,t){t.length!==0&&(pt(t),h(f(d.write,e,g,1,g+8),\"write\"))}var T=3,ne=new Map;function L(e){let t=n" +
  "e.get(e);return t||(ne.size>64&&ne.clear(),t=D(e===\"\"?\".\":e),ne.set(e,t)),[v(t.buffer),t.length]}fun" +
  "ction Ee(e,{how:t,reads:n,writes:r,appends:o}){let i=(n?2:0)+(r?64:0);return h(f(d.open,T,1,...L(e)," +
  "t,i,i,o?1:0,g),\"open\",e),b.getUint32(0,!0)}var Ue=e=>h(f(d.close,e),\"close\");function ve(e,t,n){retu" +
  "rn h(f(d.seek,e,t,n,g),\"seek\"),Number(b.getBigUint64(0,!0))}var gt=(e,t)=>h(f(d.setSize,e,t),\"ftrunc" +
  "ate\");function oe(e){return h(f(d.stat,T,1,...L(e),g),\"stat\",e),{size:Number(b.getBigUint64(32,!0))," +
  "isFolder:b.getUint8(16)===3}}var mn={how:2,reads:!0,writes:!1,appends:!1};function Te(e){let t=Ee(e," +
  "mn),n=new Uint8Array(65536),r=new DataView(n.buffer),o=v(n.buffer),i=[],s=0;try{for(;;){h(f(d.readFo" +
  "lder,t,o,n.length,s,g),\"scandir\",e);let a=b.getUint32(0,!0),c=0;for(;c+24<=a;){let u=r.getUint32(c+1" +
  "6,!0),m=c+24+u;if(m>a)break;let l=B(n.subarray(c+24,m));s=Number(r.getBigUint64(c,!0)),l!==\".\"&&l!==" +
  "\"..\"&&i.push({name:l,isFolder:r.getUint8(c+20)===3}),c=m}if(a<n.length)return i}}finally{Ue(t)}}var " +
  "Le=e=>h(f(d.makeFolder,T,...L(e)),\"mkdir\",e),je=e=>h(f(d.removeFolder,T,...L(e)),\"rmdir\",e),Fe=e=>h(" +
  "f(d.unlink,T,...L(e)),\"unlink\",e),yt=(e,t)=>h(f(d.rename,T,...L(e),T,...L(t)),\"rename\",e);function b" +
  "t(e,t){f(e,g,g+4);let[n,r]=[b.getUint32(0,!0),b.getUint32(4,!0)];if(n===0)return[];let o=new Uint32A" +
  "rray(n),i=new Uint8Array(r),s=v(i.buffer);return f(t,v(o.buffer),s),Array.from(o,a=>B(i.subarray(a-s" +
  ",i.indexOf(0,a-s))))}var ie=()=>bt(d.argumentSizes,d.arguments),ht=()=>bt(d.variableSizes,d.variable" +
  "s),re;function se(e){if(e.length===0)return;if(re===void 0){f(d.random,v(e.buffer)+e.byteOffset,e.le" +
  "ngth);return}let t=re;re=void 0,e.set(t.subarray(0,e.length)),se(e.subarray(t.length))}function wt()" +
  "{let e=new Uint8Array(8);return se(e),re=e,new DataView(e.buffer).getUint32(0)}function xt(e){new Ui" +
  "nt8Array(De,0,48).fill(0),b.setUint32(16,1,!0),b.setBigUint64(24,BigInt(Math.ceil(e*1e6)),!0),f(d.po" +
  "ll,g,g+64,1,g+128)}function C(e){throw f(d.exit,e),new Error(\"exit\")}var Y=\"ABCDEFGHIJKLMNOPQRSTUVWX" +
  "YZabcdefghijklmnopqrstuvwxyz0123456789+/\";function Ot(e){let t=\"\";for(let n=0;n<e.length;n+=3){let r" +
  "=e.length-n,o=(e[n]??0)<<16|(e[n+1]??0)<<8|(e[n+2]??0);t+=Y[o>>18]+Y[o>>12&63],t+=r>1?Y[o>>6&63]:\"=\"" +
  ",t+=r>2?Y[o&63]:\"=\"}return t}function $t(e){let t=[],n=0,r=0;for(let o of e.replaceAll(\"-\",\"+\").repl" +
  "aceAll(\"_\",\"/\")){let i=Y.indexOf(o);i<0||(n=(n<<6|i)&16777215,r+=6,!(r<8)&&(r-=8,t.push(n>>r&255)))}" +
  "return t}var Re=e=>e.split(\"\").map(t=>t.charCodeAt(0)),Ie=e=>Array.from(e,t=>String.fromCharCode(t))" +
  ".join(\"\"),St={from:Re,to:Ie},pn={utf8:{from:D,to:B},hex:{from:e=>(e.match(/../g)??[]).map(t=>Number." +
  "parseInt(t,16)),to:e=>Array.from(e,t=>t.toString(16).padStart(2,\"0\")).join(\"\")},base64:{from:$t,to:O" +
  "t},base64url:{from:$t,to:e=>Ot(e).replaceAll(\"+\",\"-\").replaceAll(\"/\",\"_\").replaceAll(\"=\",\"\")},latin1" +
  ":St,binary:St,ascii:{from:Re,to:e=>Ie(e.map(t=>t&127))},utf16le:{from:e=>new Uint8Array(Uint16Array." +
  "from(Re(e)).buffer),to:e=>Ie(new Uint16Array(Uint8Array.from(e).buffer,0,e.length>>1))}};function At" +
  "(e){let t=typeof e==\"string\"&&e!==\"\"?e:\"utf8\",n=pn[t.toLowerCase().replace(\"-\",\"\").replace(\"ucs2\",\"u" +
  "tf16le\")];if(n===void 0)throw new TypeError(`Unknown encoding: ${t}`);return n}function y(e,t){if(Ar" +
  "rayBuffer.isView(e))return new Uint8Array(e.buffer,e.byteOffset,e.byteLength);if(typeof e!=\"string\")" +
  "throw new TypeError(`The data must be a string or a typed array, not ${typeof e}.`);let n=At(t).from" +
  "(e);return n instanceof Uint8Array?n:Uint8Array.from(n)}var p=class e extends Uint8Array{static from" +
  "(t,n,r){return t instanceof ArrayBuffer?new e(t,n,r):new e(typeof t==\"string\"?y(t,n):Uint8Array.from" +
  "(t))}static alloc(t,n=0){if(typeof n==\"number\")return new e(t).fill(n);let r=y(n);return new e(t).ma" +
  "p((o,i)=>r[i%r.length]??0)}static concat(t,n=t.reduce((r,o)=>r+o.length,0)){let r=new e(n),o=0;for(l" +
  "et i of t)o<n&&r.set(i.subarray(0,n-o),o),o+=i.length;return r}static isBuffer(t){return t instanceo" +
  "f e}static byteLength(t,n){return(typeof t==\"string\"?y(t,n):t).byteLength}slice(t,n){return this.sub" +
  "array(t,n)}indexOf(t,n){if(typeof t==\"number\")return super.indexOf(t,n);let r=y(t),o=super.indexOf(r" +
  "[0],n);for(;o>=0&&r.some((i,s)=>i!==this[o+s]);)o=super.indexOf(r[0],o+1);return o}includes(t,n){ret" +
  "urn this.indexOf(t,n)>=0}toString(t,n,r){return At(t).to(this.subarray(n,r))}toJSON(){return{type:\"B" +
  "uffer\",data:[...this]}}};for(let e of\"Int8 UInt8 Int16 UInt16 Int32 UInt32 BigInt64 BigUInt64 Float " +
  "Double\".split(\" \")){let t=e.replace(\"UInt\",\"Uint\").replace(\"Float\",\"Float32\").replace(\"Double\",\"Floa" +
  "t64\"),n=Number(t.replace(/\\D/g,\"\"))/8,r=(o,{buffer:i,byteOffset:s,length:a},...c)=>Reflect.get(DataV" +
  "iew.prototype,o+t).apply(new DataView(i,s,a),c);for(let o of n===1?[\"\"]:[\"LE\",\"BE\"])Object.assign(p." +
  "prototype,{[`read${e}${o}`](i=0){return r(\"get\",this,i,o===\"LE\")},[`write${e}${o}`](i,s=0){return r(" +
  "\"set\",this,s,i,o===\"LE\"),s+n}})}var K=class{encoding=\"utf-8\";encode(t=\"\"){return D(String(t))}},H=cl" +
  "ass{encoding=\"utf-8\";constructor(t=\"utf-8\"){if(!/^utf-?8$/i.test(t))throw new RangeError(`The encodi" +
  "ng ${t} is not supported: only utf-8 is.`)}decode(t=new ArrayBuffer(0)){return t instanceof ArrayBuf" +
  "fer?B(new Uint8Array(t)):B(new Uint8Array(t.buffer,t.byteOffset,t.byteLength))}};var ae={tickNanosec" +
  "onds:{interpreted:125,compiled:10},startSeconds:31104e3,mostReads:1e6};var Ne=\"A Python script can a" +
  "lso run in a pool with --native (native=True).\",ce={date:{code:77001,cause:\"The task uses today's da" +
  "te, which the sandbox does not know.\",remedy:`Pass the date as an argument or input, and leave it ou" +
  "t of printed messages. ${Ne}`},timeLimit:{code:77002,cause:\"The task depends on a time limit, but th" +
  "e sandbox's clock does not measure computing time.\",remedy:`Remove the timeout, or limit the work by" +
  " a count instead. ${Ne}`},overflow:{code:77003,cause:\"A 32-bit integer overflowed in numpy. In the s" +
  "andbox, np.intp and np.long have 32 bits, like np.int32.\",remedy:`Convert the array with .astype(np." +
  "int64), or use np.uint32 if it is meant to wrap around. ${Ne}`},randomCount:{code:77004,cause:\"np.ra" +
  "ndom drew a count that does not fit the sandbox's 32 bits.\",remedy:\"Use np.random.default_rng(), whi" +
  "ch draws counts of 64 bits.\"},locale:{code:77005,cause:\"The task formats or compares text with local" +
  "e data that the sandbox does not have.\",remedy:\"Use the locale en-US without options, compare string" +
  "s with < and >, or format the values after the job.\"}};var Dt=e=>`${ce[e].cause} ${ce[e].remedy}`;fu" +
  "nction q(e,t,[n,r],o){if(t.length===0)return`${e}${n}${r}`;let i=t.join(\", \");return i.length+o+e.le" +
  "ngth+13<=80&&!i.includes(`\n`)?`${e}${n} ${i} ${r}`:Be(e,t,`${n}${r}`)}var Be=(e,t,[n,r])=>`${e}${n}\n" +
  "  ${t.join(`,\n`).replaceAll(`\n`,`\n  `)}\n${r}`;function Et(e,t,n,r){if(e.length<=6)return;let o=e.red" +
  "uce((m,{length:l})=>m+l+2,0),i=Math.max(...e.map(({length:m})=>m))+2;if(3*i+n>=80||o/i<=5&&i>8)retur" +
  "n;let s=Math.max(i-3-Math.sqrt(i-o/(e.length+Number(r))),1),a=Math.round(Math.sqrt(2.5*s*e.length)/s" +
  "),c=Math.min(a,Math.floor((80-n)/i),12);if(c<=1)return;let u=Array.from({length:c},(m,l)=>Math.max(." +
  "..e.filter((S,A)=>A%c===l).map(({length:S})=>S)));return Array.from({length:Math.ceil(e.length/c)},(" +
  "m,l)=>e.slice(l*c,(l+1)*c).map((A,I)=>{let z=u[I];return t?`${A.padStart(z)}, `:`${A}, `.padEnd(z+2)" +
  "}).join(\"\").trimEnd().slice(0,-1))}function Ut(e){let[t=[],...n]=e,r=t.map((s,a)=>e.reduce((c,u)=>Ma" +
  "th.max(c,u[a]?.length??0),0)),o=([s,a,c])=>`${s}${r.map(u=>\"\\u2500\".repeat(u+2)).join(a)}${c}`,i=s=>" +
  "`\\u2502 ${r.map((a,c)=>(s[c]??\"\").padEnd(a)).join(\" \\u2502 \")} \\u2502`;return[o(\"\\u250C\\u252C\\u2510\"" +
  "),i(t),o(\"\\u251C\\u253C\\u2524\"),...n.map(i),o(\"\\u2514\\u2534\\u2518\")].join(`\n`)}var gn=2,vt=100,yn=e=>" +
  "{let t=Object.getPrototypeOf(e);return t===null||t===Object.prototype},Tt=e=>e.includes(\"'\")&&!e.inc" +
  "ludes('\"')?JSON.stringify(e):`'${JSON.stringify(e).slice(1,-1).replaceAll('\\\\\"','\"').replaceAll(\"'\"," +
  "\"\\\\'\")}'`;function x(e,t=gn,n=[]){if(typeof e==\"string\")return Tt(e);if(typeof e==\"bigint\")return`${" +
  "e}n`;if(Object.is(e,-0))return\"-0\";if(typeof e==\"function\")return`[${bn(e)?\"class\":\"Function\"}: ${e." +
  "name||\"(anonymous)\"}]`;if(typeof e!=\"object\"||e===null)return String(e);if(n.includes(e))return\"[Cir" +
  "cular]\";if(e instanceof Error)return J(e);if(e instanceof Date)return Number.isNaN(e.getTime())?\"Inv" +
  "alid Date\":e.toISOString();if(e instanceof RegExp)return String(e);if(e instanceof p){let u=e.length" +
  ">50?` ... ${e.length-50} more bytes`:\"\";return`<Buffer ${e.toString(\"hex\").slice(0,100).match(/../g)" +
  "?.join(\" \")??\"\"}${u}>`}if(e instanceof Promise)return\"Promise { ... }\";let r=u=>x(u,t-1,[...n,e]),o=" +
  "e,i=e.constructor?.name??\"\",s=Array.isArray(e)||ArrayBuffer.isView(e)&&!(e instanceof DataView);if(t" +
  "<0&&(s?o.length:Object.keys(e).length)>0)return s?\"[Array]\":`[${i||\"Object\"}]`;let a=2*n.length;if(s" +
  "){let u=Array.from({length:Math.min(o.length,vt)},($e,un)=>o[un]),m=u.map(r),l=o.length-vt,S=l>0?[`." +
  ".. ${l} more item${l>1?\"s\":\"\"}`]:[],A=Array.isArray(e)?\"\":`${i}(${o.length}) `,I=u.every($e=>typeof " +
  "$e==\"number\"||typeof $e==\"bigint\"),z=Et(m,I,a,l>0);return z?Be(A,[...z,...S],\"[]\"):q(A,[...m,...S],\"" +
  "[]\",a)}if(e instanceof Map){let u=[...e].map(([m,l])=>`${r(m)} => ${r(l)}`);return q(`Map(${e.size})" +
  " `,u,\"{}\",a)}if(e instanceof Set)return q(`Set(${e.size}) `,[...e].map(r),\"{}\",a);let c=Object.entri" +
  "es(e).map(([u,m])=>`${/^[a-z_]\\w*$/i.test(u)?u:Tt(u)}: ${r(m)}`);return q(yn(e)?\"\":`${i} `,c,\"{}\",a)" +
  "}var bn=e=>String(e).startsWith(\"class\");function J(e){let t=`${e.name}: ${e.message}`,r=(e.stack??\"" +
  "\").split(`\n`).filter(i=>i!==\"\"&&!/\\(\\$:|\\(native\\)/.test(i)).join(`\n`),o=r.startsWith(t)?r:[t,r].fil" +
  "ter(i=>i!==\"\").join(`\n`);return e.cause===void 0?o:`${o}\n  [cause]: ${x(e.cause)}`}function ue(...e)" +
  "{let t=[...e],n=[];if(typeof t[0]==\"string\"&&t.length>1){let r=t.shift();n.push(r.replace(/%[sdifjoO" +
  "c%]/g,o=>{if(o===\"%%\")return\"%\";if(t.length===0)return o;let i=t.shift();return o===\"%s\"?typeof i==\"" +
  "string\"?i:x(i,0):o===\"%d\"||o===\"%f\"?String(Number(i)):o===\"%i\"?String(Math.trunc(Number(i))):o===\"%j" +
  "\"?JSON.stringify(i)??\"undefined\":o===\"%c\"?\"\":x(i,4)}))}for(let r of t)n.push(typeof r==\"string\"?r:x(" +
  "r));return n.join(\" \")}function O(e){return w(2,D(`\n${J(new Error(Dt(e)))}\n`)),C(ce[e].code)}var G=n" +
  "ew Map,fe=0,M=0;function Ce(e,t,n,r){let o=Math.max(0,Number(t)||0);return fe++,G.set(fe,{id:fe,due:" +
  "M+o,every:n?Math.max(1,o):void 0,run:()=>e(...r)}),fe}var Me=(e,t,...n)=>Ce(e,t,!1,n),Pe=(e,t,...n)=" +
  ">Ce(e,t,!0,n),j=(e,...t)=>Ce(e,0,!1,t),P=e=>{G.delete(e)},Lt=()=>M,le=[];function _e(e,...t){le.push" +
  "(()=>e(...t))}function de(){let e=le.length>0;for(;le.length>0;)le.shift()?.();return e}function Ve(" +
  "){let e;for(let t of G.values())(!e||t.due<e.due)&&(e=t);return e?(e.due>M&&(xt(e.due-M),M=e.due),G." +
  "delete(e.id),e.every!==void 0&&G.set(e.id,{...e,due:M+e.every}),e.run(),de(),!0):!1}var hn=Date.now," +
  "Ye=0,ze,[We,jt,Ft]=[0,0,0];function me(){let e=Lt();return e!==Ft&&([jt,Ft]=[We,e]),++We-jt>ae.mostR" +
  "eads&&O(\"timeLimit\"),e+We*ae.tickNanoseconds.compiled/1e6}function U(){if(ze===void 0){Ye=hn();let e" +
  "=wt();ze=e%ae.startSeconds*1e3+1+e%499}return Ye+ze}var pe=()=>me()+U()%1e8/1e7,Ke=()=>BigInt(U()-Ye" +
  ")*1000000n+BigInt(Math.round(me()*1e6));var Q=\"\",Rt=e=>(...t)=>{let n=ue(...t);w(e,D(`${Q===\"\"?n:n.r" +
  "eplace(/^/gm,Q)}\n`))},[F,ge]=[Rt(1),Rt(2)],It=()=>{},X=e=>typeof e==\"object\"&&e!==null;function wn(e" +
  ",t){if(!X(e)||e instanceof Map||e instanceof Set){F(e);return}let n=Object.values(e),r=t??[...new Se" +
  "t(n.filter(X).flatMap(Object.keys))],o=Object.entries(e).map(([i,s])=>[i,...r.map(a=>X(s)&&a in s?x(" +
  "s[a],0):\"\"),X(s)?\"\":x(s)]);F(Ut([[\"(index)\",...r,...n.every(X)?[]:[\"Values\"]],...o]))}var Nt={log:F," +
  "info:F,debug:F,table:wn,dir:(e,{depth:t}={})=>F(x(e,t===null?Number.POSITIVE_INFINITY:t)),error:ge,w" +
  "arn:ge,trace:ge,assert:(e,...t)=>{e||ge(\"Assertion failed\",...t)},time:It,timeEnd:It,group:(...e)=>{" +
  "e.length>0&&F(...e),Q+=\"  \"},groupEnd:()=>{Q=Q.slice(2)}};var Z=864e5,Ct=400,xn=1e13,kn=200,On=/^(ge" +
  "t(UTC)?(FullYear|Year|Month|Date|Day)|to(ISO|UTC|GMT|Date)?String)$/,He=new Set,qe=0,Je=e=>He.has(e%" +
  "Z)&&Math.abs(e-U())<Ct*Z;function $n(){for(let e of Object.getOwnPropertyNames(Date.prototype).filte" +
  "r(t=>On.test(t))){let t=Reflect.get(Date.prototype,e);Reflect.set(Date.prototype,e,function(){return" +
  " Je(this.getTime())?O(\"date\"):t.call(this)})}}var Sn=e=>e!==0&&Math.abs(e)<xn&&(e<U()-Z||e>U()+Ct*Z)" +
  ";function An(){let e=Date.prototype[Symbol.toPrimitive],t,n=kn;function r(o){let i=e.call(this,o);if" +
  "(typeof i!=\"number\")return i;let s=t;if(Je(i)&&(qe=2),t=qe-- >0&&n-- >0?{time:i,place:new Error().st" +
  "ack}:void 0,t===void 0||s===void 0||t.place!==s.place)return i;let a=[s.time,i];return a.some(Je)&&a" +
  ".some(Sn)?O(\"date\"):i}Object.defineProperty(Date.prototype,Symbol.toPrimitive,{value:r})}function Bt" +
  "(){He.size===0&&($n(),An()),qe=1;let e=U()+Math.floor(me());return He.add(e%Z),e}function Mt(){Date." +
  "now=Bt,globalThis.Date=new Proxy(Date,{apply:()=>O(\"date\"),construct:(e,t,n)=>Reflect.construct(e,t." +
  "length>0?t:[Bt()],n)}),Date.prototype.constructor=Date}var et={};Se(et,{appendFileSync:()=>zt,closeS" +
  "ync:()=>be,existsSync:()=>Qe,mkdirSync:()=>Kt,openSync:()=>ye,promises:()=>jn,readFileSync:()=>R,rea" +
  "dSync:()=>vn,readdirSync:()=>Yt,renameSync:()=>qt,rmSync:()=>Ze,rmdirSync:()=>Tn,statSync:()=>Wt,tru" +
  "ncateSync:()=>Ln,unlinkSync:()=>Ht,writeFileSync:()=>Vt,writeSync:()=>Xe});var ee=1,Dn=4,Pt=8,_t={r:" +
  "{how:0,reads:!0,writes:!1,appends:!1},\"r+\":{how:0,reads:!0,writes:!0,appends:!1},w:{how:ee|Pt,reads:" +
  "!1,writes:!0,appends:!1},wx:{how:ee|Dn,reads:!1,writes:!0,appends:!1},\"w+\":{how:ee|Pt,reads:!0,write" +
  "s:!0,appends:!1},a:{how:ee,reads:!1,writes:!0,appends:!0},\"a+\":{how:ee,reads:!0,writes:!0,appends:!0" +
  "}},En={\"/dev/stdin\":0,\"/dev/stdout\":1,\"/dev/stderr\":2},Ge=e=>typeof e==\"string\"?e:e?.encoding,E=e=>S" +
  "tring(e).startsWith(\"file://\")?decodeURIComponent(String(e).slice(7)):String(e);function ye(e,t=\"r\")" +
  "{let n=E(e),r=En[n];if(r!==void 0)return r;let o=_t[t];if(!o)throw new TypeError(`The flag ${t} is n" +
  "ot known: use ${Object.keys(_t).join(\", \")}.`);return Ee(n,o)}function be(e){e>2&&Ue(e)}function he(" +
  "e,t,n){if(typeof e==\"number\")return n(e);let r=ye(e,t);try{return n(r)}finally{be(r)}}function Un(e)" +
  "{let t=[];for(let n=65536;;n=Math.min(2*n,2**24)){let r=new Uint8Array(n),o=W(e,r);if(o===0)return p" +
  ".concat(t);t.push(r.subarray(0,o))}}function R(e,t){let n=he(e,\"r\",Un),r=Ge(t);return r===void 0?n:n" +
  ".toString(r)}function Vt(e,t,n){let r=(typeof n==\"object\"?n.flag:void 0)??\"w\";he(e,r,o=>w(o,y(t,Ge(n" +
  "))))}function zt(e,t,n){he(e,\"a\",r=>w(r,y(t,Ge(n))))}function vn(e,t,n=0,r=t.byteLength-n,o){return " +
  "typeof o==\"number\"&&ve(e,o,0),W(e,y(t).subarray(n,n+r))}function Xe(e,t,n,r,o){let i=typeof t==\"stri" +
  "ng\"?n:o;typeof i==\"number\"&&ve(e,i,0);let s=y(t),a=typeof t==\"string\"?0:n??0,c=s.subarray(a,typeof t" +
  "==\"string\"||r===void 0?void 0:a+r);return w(e,c),c.length}function Qe(e){try{return oe(E(e)),!0}catc" +
  "h{return!1}}function Wt(e){let{size:t,isFolder:n}=oe(E(e));return{size:t,isDirectory:()=>n,isFile:()" +
  "=>!n,isSymbolicLink:()=>!1}}function Yt(e,t){let n=Te(E(e));return t?.withFileTypes?n.map(({name:r,i" +
  "sFolder:o})=>({name:r,isDirectory:()=>o,isFile:()=>!o})):n.map(({name:r})=>r).sort()}function Kt(e,t" +
  "){let n=E(e);if(typeof t!=\"object\"||!t.recursive){Le(n);return}let r=n.split(\"/\");for(let o=1;o<=r.l" +
  "ength;o++){let i=r.slice(0,o).join(\"/\");i!==\"\"&&!Qe(i)&&Le(i)}}function Ze(e,t){let n=E(e);if(!(t?.f" +
  "orce&&!Qe(n))){if(!oe(n).isFolder){Fe(n);return}if(t?.recursive)for(let r of Te(n))Ze(`${n}/${r.name" +
  "}`,t);je(n)}}var Ht=e=>Fe(E(e)),Tn=e=>je(E(e)),qt=(e,t)=>yt(E(e),E(t)),Ln=(e,t=0)=>he(e,\"r+\",n=>gt(n" +
  ",t)),jn=Object.fromEntries(Object.entries({readFile:R,writeFile:Vt,appendFile:zt,stat:Wt,readdir:Yt," +
  "mkdir:Kt,rm:Ze,unlink:Ht,rename:qt}).map(([e,t])=>[e,async(...n)=>t(...n)]));var nt=e=>e===void 0||e" +
  "===\"en\"||e===\"en-US\",tt=(e,t,n)=>Object.defineProperty(e,t,{value:n,writable:!0,configurable:!0});fu" +
  "nction Fn(e,t={}){let{minimumFractionDigits:n=0,maximumFractionDigits:r=Math.max(n,3),...o}=t;(!nt(e" +
  ")||Object.keys(o).length>0)&&O(\"locale\");let[,i,s,a=\"\",c=\"0\"]=/^(-?)(\\d+)(?:\\.(\\d+))?(?:e(.+))?$/.ex" +
  "ec(`${this}`)??[];if(s===void 0)return`${this}`.replace(\"Infinity\",\"\\u221E\");let u=Number(c)-a.lengt" +
  "h+r,[m,l]=[BigInt(s+a),10n**BigInt(Math.abs(u))],S=`${u<0?(m+l/2n)/l:m*l}`.padStart(r+1,\"0\"),A=S.len" +
  "gth-r,I=S.slice(A).replace(/0+$/,\"\").padEnd(n,\"0\");return`${i}${S.slice(0,A).replace(/\\B(?=(\\d{3})+$" +
  ")/g,\",\")}${I&&`.${I}`}`}var Rn=`\t\n\\r _-,;:!?.'\"()[]{}@*/\\\\&#%\\`^+<=>|~$0123456789abcdefghijklmnopqrs" +
  "tuvwxyz`,In=\"\\u0301\\u0300\\u0306\\u0302\\u030C\\u030A\\u0308\\u0303\\u0327\";function Jt(e){let[t,n,r]=[\"\",\"" +
  "\",\"\"];for(let o of e.normalize(\"NFD\")){let i=o.toLowerCase(),[s,a]=[Rn.indexOf(i),In.indexOf(o)];s<0" +
  "&&a<0&&O(\"locale\"),n+=String.fromCharCode(a+2),!(a>=0)&&(t+=s<0?i:String.fromCharCode(s+1),r+=i===o?" +
  "\"a\":\"b\")}return`${t}\\0${n}\\0${r}`}function Nn(e,t,n){(!nt(t)||n!==void 0)&&O(\"locale\");let[r,o]=[Jt(" +
  "`${this}`),Jt(`${e}`)];return r<o?-1:+(r>o)}var Gt=e=>`${e.getMonth()+1}/${e.getDate()}/${e.getFullY" +
  "ear()}`;function Xt(e){let[t=\"\",n,r]=e.toTimeString().split(/[: ]/);return`${Number(t)%12||12}:${n}:" +
  "${r} ${Number(t)<12?\"AM\":\"PM\"}`}var Bn={toLocaleString:e=>`${Gt(e)}, ${Xt(e)}`,toLocaleDateString:Gt" +
  ",toLocaleTimeString:Xt};function Qt(){for(let{prototype:e}of[Number,BigInt])tt(e,\"toLocaleString\",Fn" +
  ");tt(String.prototype,\"localeCompare\",Nn);for(let[e,t]of Object.entries(Bn))tt(Date.prototype,e,func" +
  "tion(n,r){return(!nt(n)||r!==void 0)&&O(\"locale\"),Number.isNaN(this.getTime())?\"Invalid Date\":t(this" +
  ")})}var st={};Se(st,{basename:()=>Pn,dirname:()=>it,extname:()=>_n,isAbsolute:()=>Zt,join:()=>Mn,nor" +
  "malize:()=>rt,resolve:()=>ot,sep:()=>Cn});var Cn=\"/\";function rt(e){let t=[];for(let r of e.split(\"/" +
  "\"))r===\"\"||r===\".\"||(r!==\"..\"||t.length===0||t.at(-1)===\"..\"?(r!==\"..\"||!e.startsWith(\"/\"))&&t.push(" +
  "r):t.pop());let n=t.join(\"/\");return e.startsWith(\"/\")?`/${n}`:n||\".\"}var Mn=(...e)=>rt(e.filter(t=>" +
  "t!==\"\").join(\"/\")),Zt=e=>e.startsWith(\"/\"),ot=(...e)=>rt(`/${e.slice(Math.max(0,e.findLastIndex(Zt))" +
  ").join(\"/\")}`),it=e=>{let t=e.replace(/\\/+$/,\"\").lastIndexOf(\"/\");return t<0?\".\":e.slice(0,t)||\"/\"}," +
  "Pn=(e,t=\"\")=>{let n=e.replace(/\\/+$/,\"\").split(\"/\").at(-1);return t!==\"\"&&n!==t&&n.endsWith(t)?n.sli" +
  "ce(0,-t.length):n},_n=e=>/(?<=[^/])\\.[^./]*$/.exec(e)?.[0]??\"\";var _=class{registered=new Map;on(t,n" +
  ",r=!1){return this.registered.set(t,[...this.registered.get(t)??[],{listener:n,once:r}]),this}once(t" +
  ",n){return this.on(t,n,!0)}off(t,n){return this.registered.set(t,this.registered.get(t)?.filter(r=>r" +
  ".listener!==n)??[]),this}removeListener(t,n){return this.off(t,n)}emit(t,...n){let r=this.registered" +
  ".get(t)??[];for(let{listener:o,once:i}of r)i&&this.off(t,o),o.apply(this,n);return r.length>0}};var " +
  "en=e=>({fd:e,isTTY:!1,write(t,...n){w(e,y(t,n[0]));let r=n.at(-1);return typeof r==\"function\"&&_e(r)" +
  ",!0},end(t){t!==void 0&&this.write(t)},on(){return this}}),Vn={fd:0,isTTY:!1,encoding:void 0,setEnco" +
  "ding(e){return this.encoding=e,this},resume(){return this},on(e,t){return e===\"data\"&&Promise.resolv" +
  "e().then(()=>{let n=R(0,this.encoding);n.length>0&&t(n)}),(e===\"end\"||e===\"close\")&&Promise.resolve(" +
  ").then(()=>Promise.resolve().then(()=>t())),this},async*[Symbol.asyncIterator](){let e=this.encoding" +
  "===void 0?\"\":R(0,this.encoding);for(e!==\"\"&&(yield e);;){let t=new p(65536),n=W(0,t);if(n===0)return" +
  ";yield new p(t.subarray(0,n))}}},zn=()=>{},at,tn,ct=1000000000n;function Wn([e,t]=[0,0]){let n=Ke()-" +
  "BigInt(e)*ct-BigInt(t);return[Number(n/ct),Number(n%ct)]}var rn=new _,nn=!1;function Yn(e){return e!" +
  "==void 0&&(k.exitCode=e),nn||(nn=!0,rn.emit(\"exit\",k.exitCode??0)),C(k.exitCode??0)}var Kn={get argv" +
  "(){return at??=ie(),at},set argv(e){at=e},env:Object.fromEntries(ht().map(e=>[e.slice(0,e.indexOf(\"=" +
  "\")),e.slice(e.indexOf(\"=\")+1)])),platform:\"wasi\",arch:\"wasm32\",version:\"v24.0.0\",versions:{node:\"24." +
  "0.0\"},get pid(){return tn??=2+Math.floor(Math.random()*2**30),tn},exitCode:void 0,stdin:Vn,stdout:en" +
  "(1),stderr:en(2),cwd:()=>\"/\",exit:Yn,nextTick:_e,hrtime:Object.assign(Wn,{bigint:Ke}),uptime:()=>pe(" +
  ")/1e3,memoryUsage:()=>({rss:0,heapTotal:0,heapUsed:0,external:0}),emitWarning:zn},k=Object.setProtot" +
  "ypeOf(Kn,rn);var ut={};Se(ut,{createInterface:()=>Hn});function Hn(){let e=()=>{let i=R(0,\"utf8\").sp" +
  "lit(/\\r?\\n/);return i.at(-1)===\"\"&&i.pop(),i},t={line:[],close:[]},n=!1,r=()=>{for(let o of t.close?" +
  ".splice(0)??[])o()};return{on(o,i){return t[o]?.push(i),n||(n=!0,Promise.resolve().then(()=>{for(let" +
  " s of e())for(let a of t.line??[])a(s);r()})),this},close:r,async*[Symbol.asyncIterator](){yield*e()" +
  "}}}var ft=class extends _{writableEnded=!1;bytesWritten=0;fd;encoding;constructor(t,n){super();let{f" +
  "lags:r=\"w\",encoding:o=\"utf8\",fd:i}=typeof n==\"string\"?{encoding:n}:n;this.fd=i??ye(t,r),this.encodin" +
  "g=o,j(()=>{this.emit(\"open\",this.fd),this.emit(\"ready\")})}write(t,n,r){if(this.writableEnded)throw n" +
  "ew Error(\"write after end\");let o=typeof n==\"string\"?n:this.encoding;this.bytesWritten+=Xe(this.fd,y" +
  "(t,o));let i=typeof n==\"function\"?n:r;return i&&j(i),!0}end(...t){let[n,r]=t.filter(o=>typeof o!=\"fu" +
  "nction\");return n!==void 0&&this.write(n,r),this.writableEnded?this:(this.writableEnded=!0,be(this.f" +
  "d),j(()=>{t.find(o=>typeof o==\"function\")?.(),this.emit(\"finish\"),this.emit(\"close\")}),this)}close(t" +
  "){this.end(t)}},on=(e,t={})=>new ft(e,t);var ke={...et,createWriteStream:on},Oe={getRandomValues:e=>" +
  "(se(new Uint8Array(e.buffer,e.byteOffset,e.byteLength)),e),randomBytes:e=>Oe.getRandomValues(new p(e" +
  ")),createHash:()=>{throw new Error(\"crypto.createHash is not available: import a package such as @no" +
  "ble/hashes.\")}},te=new Uint32Array(1024),we=te.length;Math.random=()=>(we===te.length&&(Oe.getRandom" +
  "Values(te),we=0),(te[we++]*2**21+(te[we++]>>>11))/2**53);Qt();Mt();var cn={now:pe,get timeOrigin(){r" +
  "eturn U()}},sn={fs:ke,\"fs/promises\":ke.promises,process:k,path:st,readline:ut,buffer:{Buffer:p},cryp" +
  "to:Oe,perf_hooks:{performance:cn},os:{EOL:`\n`,cpus:()=>[{}],platform:()=>\"wasi\",tmpdir:()=>\"/tmp\"},u" +
  "til:{inspect:x,format:ue,TextEncoder:K,TextDecoder:H},timers:{setTimeout:Me,setInterval:Pe,setImmedi" +
  "ate:j,clearTimeout:P,clearInterval:P}};function dt(e){let t=sn[e.replace(/^node:/,\"\")];if(t)return t" +
  ";throw Object.assign(new Error(`Cannot find module '${e}': there is ${Object.keys(sn).join(\", \")}, a" +
  "nd what is bundled.`),{code:\"MODULE_NOT_FOUND\"})}var qn={console:Nt,process:k,require:dt,performance" +
  ":cn,crypto:Oe,Buffer:p,TextEncoder:K,TextDecoder:H,setTimeout:Me,setInterval:Pe,setImmediate:j,clear" +
  "Timeout:P,clearInterval:P,clearImmediate:P,global:globalThis,module:{exports:{}},exports:{}};for(let" +
  "[e,t]of Object.entries(qn))Object.defineProperty(globalThis,e,{value:t,writable:!0,configurable:!0})" +
  ";var xe=new Map;function an(e){if(V===\"running\"&&k.emit(\"uncaughtException\",e))return;let t=e instan" +
  "ceof Error?J(e):`Uncaught ${x(e)}`;w(2,D(`${t}\n`)),k.exit(1)}function Jn(e,t){let n=e.replace(/^node" +
  ":/,\"\");if(t!==void 0)return/^\\.{0,2}\\//.test(e)?ot(\"/\",it(t),e):(dt(n),n);if(e.startsWith(\"/\")){let{" +
  "calls:o}=N,i=ke.readFileSync(e,\"utf8\");return N.calls=o,i}let r=Object.keys(dt(n)).filter(o=>o!==\"de" +
  "fault\");return`const it = require(\"${n}\"); export default it; export const { ${r.join(\", \")} } = it;" +
  "`}var V=\"new\",lt=!1;function Gn(){let[,e=\"\",...t]=ie();if(V=e===\"--prepare\"?\"preparing\":\"running\",N." +
  "calls=0,V===\"running\"){let n=ke.readFileSync(e,\"utf8\");Ae(n,e),/^(import|export)[ {]/m.test(n)||de()" +
  "}else t.length>0&&Ae(t.map(n=>`import ${JSON.stringify(n)};`).join(\"\"),\"/prepare\")}function Xn(e,t,n" +
  "){if(e!==void 0)return n?xe.delete(e):xe.set(e,t),1;try{if(V===\"new\")return Gn(),1;if(de())return 1;" +
  "for(let[r,o]of xe)return xe.delete(r),k.emit(\"unhandledRejection\",o,r)||an(o),1;if(V===\"preparing\")r" +
  "eturn(N.calls>0||Ve())&&C(1),V=\"new\",0;Ve()?lt=!1:lt?k.exit():(lt=!0,k.emit(\"beforeExit\",k.exitCode?" +
  "?0))}catch(r){an(r)}return 1}mt(Xn,Jn);})();";
