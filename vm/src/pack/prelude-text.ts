// Built from prelude/ by scripts/generate.ts. Do not edit.
export const preludeText =
  "\"use strict\";(()=>{var fn=Object.defineProperty;var Se=(e,t)=>{for(var n in t)fn(e,n,{get:t[n],enume" +
  "rable:!0})};var ln=$,d={read:10,write:11,close:12,seek:13,setSize:14,readFolder:15,open:16,stat:17,m" +
  "akeFolder:18,removeFolder:19,unlink:20,rename:21,argumentSizes:22,arguments:23,variableSizes:24,vari" +
  "ables:25,random:26,poll:27,exit:28},B={calls:0};function f(e,...t){return e>=d.read&&B.calls++,ln(e," +
  "...t)}Reflect.deleteProperty(globalThis,\"$\");var mt=(e,t)=>{f(0,e,t)},Ae=(e,t)=>f(1,e,t),T=e=>f(2,e)" +
  ",D=e=>new Uint8Array(f(3,e)),De=new ArrayBuffer(1024),b=new DataView(De),g=T(De);function N(e){retur" +
  "n e.length===0?\"\":f(4,T(e.buffer)+e.byteOffset,e.length)}var dn={8:[\"EBADF\",\"bad file descriptor\"],2" +
  "0:[\"EEXIST\",\"file already exists\"],22:[\"EFBIG\",\"file too large\"],28:[\"EINVAL\",\"invalid argument\"],31" +
  ":[\"EISDIR\",\"illegal operation on a directory\"],33:[\"EMFILE\",\"too many open files\"],37:[\"ENAMETOOLONG" +
  "\",\"name too long\"],44:[\"ENOENT\",\"no such file or directory\"],51:[\"ENOSPC\",\"no space left on device\"]" +
  ",54:[\"ENOTDIR\",\"not a directory\"],55:[\"ENOTEMPTY\",\"directory not empty\"],69:[\"EROFS\",\"read-only file" +
  " system (write to /out or /tmp)\"]};function h(e,t,n){if(e===0)return;let[r,o]=dn[e]??[\"EIO\",`error $" +
  "{e}`],i=n===void 0?\"\":` '${n}'`;throw Object.assign(new Error(`${r}: ${o}, ${t}${i}`),{code:r,errno:" +
  "e,syscall:t,path:n})}function pt(e){b.setUint32(0,T(e.buffer)+e.byteOffset,!0),b.setUint32(4,e.lengt" +
  "h,!0)}function W(e,t){return t.length===0?0:(pt(t),h(f(d.read,e,g,1,g+8),\"read\"),b.getUint32(8,!0))}" +
  "function w(e,t){t.length!==0&&(pt(t),h(f(d.write,e,g,1,g+8),\"write\"))}var v=3,ne=new Map;function L(" +
  "e){let t=ne.get(e);return t||(ne.size>64&&ne.clear(),t=D(e===\"\"?\".\":e),ne.set(e,t)),[T(t.buffer),t.l" +
  "ength]}function Ee(e,{how:t,reads:n,writes:r,appends:o}){let i=(n?2:0)+(r?64:0);return h(f(d.open,v," +
  "1,...L(e),t,i,i,o?1:0,g),\"open\",e),b.getUint32(0,!0)}var Ue=e=>h(f(d.close,e),\"close\");function Te(e" +
  ",t,n){return h(f(d.seek,e,t,n,g),\"seek\"),Number(b.getBigUint64(0,!0))}var gt=(e,t)=>h(f(d.setSize,e," +
  "t),\"ftruncate\");function oe(e){return h(f(d.stat,v,1,...L(e),g),\"stat\",e),{size:Number(b.getBigUint6" +
  "4(32,!0)),isFolder:b.getUint8(16)===3}}var mn={how:2,reads:!0,writes:!1,appends:!1};function ve(e){l" +
  "et t=Ee(e,mn),n=new Uint8Array(65536),r=new DataView(n.buffer),o=T(n.buffer),i=[],s=0;try{for(;;){h(" +
  "f(d.readFolder,t,o,n.length,s,g),\"scandir\",e);let a=b.getUint32(0,!0),c=0;for(;c+24<=a;){let u=r.get" +
  "Uint32(c+16,!0),m=c+24+u;if(m>a)break;let l=N(n.subarray(c+24,m));s=Number(r.getBigUint64(c,!0)),l!=" +
  "=\".\"&&l!==\"..\"&&i.push({name:l,isFolder:r.getUint8(c+20)===3}),c=m}if(a<n.length)return i}}finally{U" +
  "e(t)}}var Le=e=>h(f(d.makeFolder,v,...L(e)),\"mkdir\",e),je=e=>h(f(d.removeFolder,v,...L(e)),\"rmdir\",e" +
  "),Fe=e=>h(f(d.unlink,v,...L(e)),\"unlink\",e),yt=(e,t)=>h(f(d.rename,v,...L(e),v,...L(t)),\"rename\",e);" +
  "function bt(e,t){f(e,g,g+4);let[n,r]=[b.getUint32(0,!0),b.getUint32(4,!0)];if(n===0)return[];let o=n" +
  "ew Uint32Array(n),i=new Uint8Array(r),s=T(i.buffer);return f(t,T(o.buffer),s),Array.from(o,a=>N(i.su" +
  "barray(a-s,i.indexOf(0,a-s))))}var ie=()=>bt(d.argumentSizes,d.arguments),ht=()=>bt(d.variableSizes," +
  "d.variables),re;function se(e){if(e.length===0)return;if(re===void 0){f(d.random,T(e.buffer)+e.byteO" +
  "ffset,e.length);return}let t=re;re=void 0,e.set(t.subarray(0,e.length)),se(e.subarray(t.length))}fun" +
  "ction wt(){let e=new Uint8Array(8);return se(e),re=e,new DataView(e.buffer).getUint32(0)}function xt" +
  "(e){new Uint8Array(De,0,48).fill(0),b.setUint32(16,1,!0),b.setBigUint64(24,BigInt(Math.ceil(e*1e6))," +
  "!0),f(d.poll,g,g+64,1,g+128)}function C(e){throw f(d.exit,e),new Error(\"exit\")}var Y=\"ABCDEFGHIJKLMN" +
  "OPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/\";function Ot(e){let t=\"\";for(let n=0;n<e.length;n" +
  "+=3){let r=e.length-n,o=(e[n]??0)<<16|(e[n+1]??0)<<8|(e[n+2]??0);t+=Y[o>>18]+Y[o>>12&63],t+=r>1?Y[o>" +
  ">6&63]:\"=\",t+=r>2?Y[o&63]:\"=\"}return t}function $t(e){let t=[],n=0,r=0;for(let o of e.replaceAll(\"-\"" +
  ",\"+\").replaceAll(\"_\",\"/\")){let i=Y.indexOf(o);i<0||(n=(n<<6|i)&16777215,r+=6,!(r<8)&&(r-=8,t.push(n>" +
  ">r&255)))}return t}var Re=e=>e.split(\"\").map(t=>t.charCodeAt(0)),Ie=e=>Array.from(e,t=>String.fromCh" +
  "arCode(t)).join(\"\"),St={from:Re,to:Ie},pn={utf8:{from:D,to:N},hex:{from:e=>(e.match(/../g)??[]).map(" +
  "t=>Number.parseInt(t,16)),to:e=>Array.from(e,t=>t.toString(16).padStart(2,\"0\")).join(\"\")},base64:{fr" +
  "om:$t,to:Ot},base64url:{from:$t,to:e=>Ot(e).replaceAll(\"+\",\"-\").replaceAll(\"/\",\"_\").replaceAll(\"=\",\"" +
  "\")},latin1:St,binary:St,ascii:{from:Re,to:e=>Ie(e.map(t=>t&127))},utf16le:{from:e=>new Uint8Array(Ui" +
  "nt16Array.from(Re(e)).buffer),to:e=>Ie(new Uint16Array(Uint8Array.from(e).buffer,0,e.length>>1))}};f" +
  "unction At(e){let t=typeof e==\"string\"&&e!==\"\"?e:\"utf8\",n=pn[t.toLowerCase().replace(\"-\",\"\").replace" +
  "(\"ucs2\",\"utf16le\")];if(n===void 0)throw new TypeError(`Unknown encoding: ${t}`);return n}function y(" +
  "e,t){if(ArrayBuffer.isView(e))return new Uint8Array(e.buffer,e.byteOffset,e.byteLength);if(typeof e!" +
  "=\"string\")throw new TypeError(`The data must be a string or a typed array, not ${typeof e}.`);let n=" +
  "At(t).from(e);return n instanceof Uint8Array?n:Uint8Array.from(n)}var p=class e extends Uint8Array{s" +
  "tatic from(t,n,r){return t instanceof ArrayBuffer?new e(t,n,r):new e(typeof t==\"string\"?y(t,n):Uint8" +
  "Array.from(t))}static alloc(t,n=0){if(typeof n==\"number\")return new e(t).fill(n);let r=y(n);return n" +
  "ew e(t).map((o,i)=>r[i%r.length]??0)}static concat(t,n=t.reduce((r,o)=>r+o.length,0)){let r=new e(n)" +
  ",o=0;for(let i of t)o<n&&r.set(i.subarray(0,n-o),o),o+=i.length;return r}static isBuffer(t){return t" +
  " instanceof e}static byteLength(t,n){return(typeof t==\"string\"?y(t,n):t).byteLength}slice(t,n){retur" +
  "n this.subarray(t,n)}indexOf(t,n){if(typeof t==\"number\")return super.indexOf(t,n);let r=y(t),o=super" +
  ".indexOf(r[0],n);for(;o>=0&&r.some((i,s)=>i!==this[o+s]);)o=super.indexOf(r[0],o+1);return o}include" +
  "s(t,n){return this.indexOf(t,n)>=0}toString(t,n,r){return At(t).to(this.subarray(n,r))}toJSON(){retu" +
  "rn{type:\"Buffer\",data:[...this]}}};for(let e of\"Int8 UInt8 Int16 UInt16 Int32 UInt32 BigInt64 BigUIn" +
  "t64 Float Double\".split(\" \")){let t=e.replace(\"UInt\",\"Uint\").replace(\"Float\",\"Float32\").replace(\"Dou" +
  "ble\",\"Float64\"),n=Number(t.replace(/\\D/g,\"\"))/8,r=(o,{buffer:i,byteOffset:s,length:a},...c)=>Reflect" +
  ".get(DataView.prototype,o+t).apply(new DataView(i,s,a),c);for(let o of n===1?[\"\"]:[\"LE\",\"BE\"])Object" +
  ".assign(p.prototype,{[`read${e}${o}`](i=0){return r(\"get\",this,i,o===\"LE\")},[`write${e}${o}`](i,s=0)" +
  "{return r(\"set\",this,s,i,o===\"LE\"),s+n}})}var K=class{encoding=\"utf-8\";encode(t=\"\"){return D(String(" +
  "t))}},H=class{encoding=\"utf-8\";constructor(t=\"utf-8\"){if(!/^utf-?8$/i.test(t))throw new RangeError(`" +
  "The encoding ${t} is not supported: only utf-8 is.`)}decode(t=new ArrayBuffer(0)){return t instanceo" +
  "f ArrayBuffer?N(new Uint8Array(t)):N(new Uint8Array(t.buffer,t.byteOffset,t.byteLength))}};var ae={t" +
  "ickNanoseconds:{interpreted:125,compiled:10},startSeconds:31104e3,mostReads:1e6};var Be=\"A Python sc" +
  "ript can also run in a pool with --native (native=True).\",ce={date:{code:77001,cause:\"The task uses " +
  "today's date, which the sandbox does not know.\",remedy:`Pass the date as an argument or input, and l" +
  "eave it out of printed messages. ${Be}`},timeLimit:{code:77002,cause:\"The task depends on a time lim" +
  "it, but the sandbox's clock does not measure computing time.\",remedy:`Remove the timeout, or limit t" +
  "he work by a count instead. ${Be}`},overflow:{code:77003,cause:\"A 32-bit integer overflowed in numpy" +
  ". In the sandbox, np.intp and np.long have 32 bits, like np.int32.\",remedy:`Convert the array with ." +
  "astype(np.int64), or use np.uint32 if it is meant to wrap around. ${Be}`},randomCount:{code:77004,ca" +
  "use:\"np.random drew a count that does not fit the sandbox's 32 bits.\",remedy:\"Use np.random.default_" +
  "rng(), which draws counts of 64 bits.\"},locale:{code:77005,cause:\"The task formats or compares text " +
  "with locale data that the sandbox does not have.\",remedy:\"Use the locale en-US without options, comp" +
  "are strings with < and >, or format the values after the job.\"}};var Dt=e=>`${ce[e].cause} ${ce[e].r" +
  "emedy}`;function q(e,t,[n,r],o){if(t.length===0)return`${e}${n}${r}`;let i=t.join(\", \");return i.len" +
  "gth+o+e.length+13<=80&&!i.includes(`\n`)?`${e}${n} ${i} ${r}`:Ne(e,t,`${n}${r}`)}var Ne=(e,t,[n,r])=>" +
  "`${e}${n}\n  ${t.join(`,\n`).replaceAll(`\n`,`\n  `)}\n${r}`;function Et(e,t,n,r){if(e.length<=6)return;l" +
  "et o=e.reduce((m,{length:l})=>m+l+2,0),i=Math.max(...e.map(({length:m})=>m))+2;if(3*i+n>=80||o/i<=5&" +
  "&i>8)return;let s=Math.max(i-3-Math.sqrt(i-o/(e.length+Number(r))),1),a=Math.round(Math.sqrt(2.5*s*e" +
  ".length)/s),c=Math.min(a,Math.floor((80-n)/i),12);if(c<=1)return;let u=Array.from({length:c},(m,l)=>" +
  "Math.max(...e.filter((S,A)=>A%c===l).map(({length:S})=>S)));return Array.from({length:Math.ceil(e.le" +
  "ngth/c)},(m,l)=>e.slice(l*c,(l+1)*c).map((A,I)=>{let z=u[I];return t?`${A.padStart(z)}, `:`${A}, `.p" +
  "adEnd(z+2)}).join(\"\").trimEnd().slice(0,-1))}function Ut(e){let[t=[],...n]=e,r=t.map((s,a)=>e.reduce" +
  "((c,u)=>Math.max(c,u[a]?.length??0),0)),o=([s,a,c])=>`${s}${r.map(u=>\"\\u2500\".repeat(u+2)).join(a)}$" +
  "{c}`,i=s=>`\\u2502 ${r.map((a,c)=>(s[c]??\"\").padEnd(a)).join(\" \\u2502 \")} \\u2502`;return[o(\"\\u250C\\u2" +
  "52C\\u2510\"),i(t),o(\"\\u251C\\u253C\\u2524\"),...n.map(i),o(\"\\u2514\\u2534\\u2518\")].join(`\n`)}var gn=2,Tt=" +
  "100,yn=e=>{let t=Object.getPrototypeOf(e);return t===null||t===Object.prototype},vt=e=>e.includes(\"'" +
  "\")&&!e.includes('\"')?JSON.stringify(e):`'${JSON.stringify(e).slice(1,-1).replaceAll('\\\\\"','\"').repla" +
  "ceAll(\"'\",\"\\\\'\")}'`;function x(e,t=gn,n=[]){if(typeof e==\"string\")return vt(e);if(typeof e==\"bigint\"" +
  ")return`${e}n`;if(Object.is(e,-0))return\"-0\";if(typeof e==\"function\")return`[${bn(e)?\"class\":\"Functi" +
  "on\"}: ${e.name||\"(anonymous)\"}]`;if(typeof e!=\"object\"||e===null)return String(e);if(n.includes(e))r" +
  "eturn\"[Circular]\";if(e instanceof Error)return J(e);if(e instanceof Date)return Number.isNaN(e.getTi" +
  "me())?\"Invalid Date\":e.toISOString();if(e instanceof RegExp)return String(e);if(e instanceof p){let " +
  "u=e.length>50?` ... ${e.length-50} more bytes`:\"\";return`<Buffer ${e.toString(\"hex\").slice(0,100).ma" +
  "tch(/../g)?.join(\" \")??\"\"}${u}>`}if(e instanceof Promise)return\"Promise { ... }\";let r=u=>x(u,t-1,[." +
  "..n,e]),o=e,i=e.constructor?.name??\"\",s=Array.isArray(e)||ArrayBuffer.isView(e)&&!(e instanceof Data" +
  "View);if(t<0&&(s?o.length:Object.keys(e).length)>0)return s?\"[Array]\":`[${i||\"Object\"}]`;let a=2*n.l" +
  "ength;if(s){let u=Array.from({length:Math.min(o.length,Tt)},($e,un)=>o[un]),m=u.map(r),l=o.length-Tt" +
  ",S=l>0?[`... ${l} more item${l>1?\"s\":\"\"}`]:[],A=Array.isArray(e)?\"\":`${i}(${o.length}) `,I=u.every($" +
  "e=>typeof $e==\"number\"||typeof $e==\"bigint\"),z=Et(m,I,a,l>0);return z?Ne(A,[...z,...S],\"[]\"):q(A,[.." +
  ".m,...S],\"[]\",a)}if(e instanceof Map){let u=[...e].map(([m,l])=>`${r(m)} => ${r(l)}`);return q(`Map(" +
  "${e.size}) `,u,\"{}\",a)}if(e instanceof Set)return q(`Set(${e.size}) `,[...e].map(r),\"{}\",a);let c=Ob" +
  "ject.entries(e).map(([u,m])=>`${/^[a-z_]\\w*$/i.test(u)?u:vt(u)}: ${r(m)}`);return q(yn(e)?\"\":`${i} `" +
  ",c,\"{}\",a)}var bn=e=>String(e).startsWith(\"class\");function J(e){let t=`${e.name}: ${e.message}`,r=(" +
  "e.stack??\"\").split(`\n`).filter(i=>i!==\"\"&&!/\\(\\$:|\\(native\\)/.test(i)).join(`\n`),o=r.startsWith(t)?r" +
  ":[t,r].filter(i=>i!==\"\").join(`\n`);return e.cause===void 0?o:`${o}\n  [cause]: ${x(e.cause)}`}functio" +
  "n ue(...e){let t=[...e],n=[];if(typeof t[0]==\"string\"&&t.length>1){let r=t.shift();n.push(r.replace(" +
  "/%[sdifjoOc%]/g,o=>{if(o===\"%%\")return\"%\";if(t.length===0)return o;let i=t.shift();return o===\"%s\"?t" +
  "ypeof i==\"string\"?i:x(i,0):o===\"%d\"||o===\"%f\"?String(Number(i)):o===\"%i\"?String(Math.trunc(Number(i)" +
  ")):o===\"%j\"?JSON.stringify(i)??\"undefined\":o===\"%c\"?\"\":x(i,4)}))}for(let r of t)n.push(typeof r==\"st" +
  "ring\"?r:x(r));return n.join(\" \")}function O(e){return w(2,D(`\n${J(new Error(Dt(e)))}\n`)),C(ce[e].cod" +
  "e)}var G=new Map,fe=0,M=0;function Ce(e,t,n,r){let o=Math.max(0,Number(t)||0);return fe++,G.set(fe,{" +
  "id:fe,due:M+o,every:n?Math.max(1,o):void 0,run:()=>e(...r)}),fe}var Me=(e,t,...n)=>Ce(e,t,!1,n),_e=(" +
  "e,t,...n)=>Ce(e,t,!0,n),j=(e,...t)=>Ce(e,0,!1,t),_=e=>{G.delete(e)},Lt=()=>M,le=[];function Pe(e,..." +
  "t){le.push(()=>e(...t))}function de(){let e=le.length>0;for(;le.length>0;)le.shift()?.();return e}fu" +
  "nction Ve(){let e;for(let t of G.values())(!e||t.due<e.due)&&(e=t);return e?(e.due>M&&(xt(e.due-M),M" +
  "=e.due),G.delete(e.id),e.every!==void 0&&G.set(e.id,{...e,due:M+e.every}),e.run(),de(),!0):!1}var hn" +
  "=Date.now,Ye=0,ze,[We,jt,Ft]=[0,0,0];function me(){let e=Lt();return e!==Ft&&([jt,Ft]=[We,e]),++We-j" +
  "t>ae.mostReads&&O(\"timeLimit\"),e+We*ae.tickNanoseconds.compiled/1e6}function U(){if(ze===void 0){Ye=" +
  "hn();let e=wt();ze=e%ae.startSeconds*1e3+1+e%499}return Ye+ze}var pe=()=>me()+U()%1e8/1e7,Ke=()=>Big" +
  "Int(U()-Ye)*1000000n+BigInt(Math.round(me()*1e6));var Q=\"\",Rt=e=>(...t)=>{let n=ue(...t);w(e,D(`${Q=" +
  "==\"\"?n:n.replace(/^/gm,Q)}\n`))},[F,ge]=[Rt(1),Rt(2)],It=()=>{},X=e=>typeof e==\"object\"&&e!==null;fun" +
  "ction wn(e,t){if(!X(e)||e instanceof Map||e instanceof Set){F(e);return}let n=Object.values(e),r=t??" +
  "[...new Set(n.filter(X).flatMap(Object.keys))],o=Object.entries(e).map(([i,s])=>[i,...r.map(a=>X(s)&" +
  "&a in s?x(s[a],0):\"\"),X(s)?\"\":x(s)]);F(Ut([[\"(index)\",...r,...n.every(X)?[]:[\"Values\"]],...o]))}var " +
  "Bt={log:F,info:F,debug:F,table:wn,dir:(e,{depth:t}={})=>F(x(e,t===null?Number.POSITIVE_INFINITY:t))," +
  "error:ge,warn:ge,trace:ge,assert:(e,...t)=>{e||ge(\"Assertion failed\",...t)},time:It,timeEnd:It,group" +
  ":(...e)=>{e.length>0&&F(...e),Q+=\"  \"},groupEnd:()=>{Q=Q.slice(2)}};var Z=864e5,Ct=400,xn=1e13,kn=20" +
  "0,On=/^(get(UTC)?(FullYear|Year|Month|Date|Day)|to(ISO|UTC|GMT|Date)?String)$/,He=new Set,qe=0,Je=e=" +
  ">He.has(e%Z)&&Math.abs(e-U())<Ct*Z;function $n(){for(let e of Object.getOwnPropertyNames(Date.protot" +
  "ype).filter(t=>On.test(t))){let t=Reflect.get(Date.prototype,e);Reflect.set(Date.prototype,e,functio" +
  "n(){return Je(this.getTime())?O(\"date\"):t.call(this)})}}var Sn=e=>e!==0&&Math.abs(e)<xn&&(e<U()-Z||e" +
  ">U()+Ct*Z);function An(){let e=Date.prototype[Symbol.toPrimitive],t,n=kn;function r(o){let i=e.call(" +
  "this,o);if(typeof i!=\"number\")return i;let s=t;if(Je(i)&&(qe=2),t=qe-- >0&&n-- >0?{time:i,place:new " +
  "Error().stack}:void 0,t===void 0||s===void 0||t.place!==s.place)return i;let a=[s.time,i];return a.s" +
  "ome(Je)&&a.some(Sn)?O(\"date\"):i}Object.defineProperty(Date.prototype,Symbol.toPrimitive,{value:r})}f" +
  "unction Nt(){He.size===0&&($n(),An()),qe=1;let e=U()+Math.floor(me());return He.add(e%Z),e}function " +
  "Mt(){Date.now=Nt,globalThis.Date=new Proxy(Date,{apply:()=>O(\"date\"),construct:(e,t,n)=>Reflect.cons" +
  "truct(e,t.length>0?t:[Nt()],n)}),Date.prototype.constructor=Date}var et={};Se(et,{appendFileSync:()=" +
  ">zt,closeSync:()=>be,existsSync:()=>Qe,mkdirSync:()=>Kt,openSync:()=>ye,promises:()=>jn,readFileSync" +
  ":()=>R,readSync:()=>Tn,readdirSync:()=>Yt,renameSync:()=>qt,rmSync:()=>Ze,rmdirSync:()=>vn,statSync:" +
  "()=>Wt,truncateSync:()=>Ln,unlinkSync:()=>Ht,writeFileSync:()=>Vt,writeSync:()=>Xe});var ee=1,Dn=4,_" +
  "t=8,Pt={r:{how:0,reads:!0,writes:!1,appends:!1},\"r+\":{how:0,reads:!0,writes:!0,appends:!1},w:{how:ee" +
  "|_t,reads:!1,writes:!0,appends:!1},wx:{how:ee|Dn,reads:!1,writes:!0,appends:!1},\"w+\":{how:ee|_t,read" +
  "s:!0,writes:!0,appends:!1},a:{how:ee,reads:!1,writes:!0,appends:!0},\"a+\":{how:ee,reads:!0,writes:!0," +
  "appends:!0}},En={\"/dev/stdin\":0,\"/dev/stdout\":1,\"/dev/stderr\":2},Ge=e=>typeof e==\"string\"?e:e?.encod" +
  "ing,E=e=>String(e).startsWith(\"file://\")?decodeURIComponent(String(e).slice(7)):String(e);function y" +
  "e(e,t=\"r\"){let n=E(e),r=En[n];if(r!==void 0)return r;let o=Pt[t];if(!o)throw new TypeError(`The flag" +
  " ${t} is not known: use ${Object.keys(Pt).join(\", \")}.`);return Ee(n,o)}function be(e){e>2&&Ue(e)}fu" +
  "nction he(e,t,n){if(typeof e==\"number\")return n(e);let r=ye(e,t);try{return n(r)}finally{be(r)}}func" +
  "tion Un(e){let t=[];for(let n=65536;;n=Math.min(2*n,2**24)){let r=new Uint8Array(n),o=W(e,r);if(o===" +
  "0)return p.concat(t);t.push(r.subarray(0,o))}}function R(e,t){let n=he(e,\"r\",Un),r=Ge(t);return r===" +
  "void 0?n:n.toString(r)}function Vt(e,t,n){let r=(typeof n==\"object\"?n.flag:void 0)??\"w\";he(e,r,o=>w(" +
  "o,y(t,Ge(n))))}function zt(e,t,n){he(e,\"a\",r=>w(r,y(t,Ge(n))))}function Tn(e,t,n=0,r=t.byteLength-n," +
  "o){return typeof o==\"number\"&&Te(e,o,0),W(e,y(t).subarray(n,n+r))}function Xe(e,t,n,r,o){let i=typeo" +
  "f t==\"string\"?n:o;typeof i==\"number\"&&Te(e,i,0);let s=y(t),a=typeof t==\"string\"?0:n??0,c=s.subarray(" +
  "a,typeof t==\"string\"||r===void 0?void 0:a+r);return w(e,c),c.length}function Qe(e){try{return oe(E(e" +
  ")),!0}catch{return!1}}function Wt(e){let{size:t,isFolder:n}=oe(E(e));return{size:t,isDirectory:()=>n" +
  ",isFile:()=>!n,isSymbolicLink:()=>!1}}function Yt(e,t){let n=ve(E(e));return t?.withFileTypes?n.map(" +
  "({name:r,isFolder:o})=>({name:r,isDirectory:()=>o,isFile:()=>!o})):n.map(({name:r})=>r).sort()}funct" +
  "ion Kt(e,t){let n=E(e);if(typeof t!=\"object\"||!t.recursive){Le(n);return}let r=n.split(\"/\");for(let " +
  "o=1;o<=r.length;o++){let i=r.slice(0,o).join(\"/\");i!==\"\"&&!Qe(i)&&Le(i)}}function Ze(e,t){let n=E(e)" +
  ";if(!(t?.force&&!Qe(n))){if(!oe(n).isFolder){Fe(n);return}if(t?.recursive)for(let r of ve(n))Ze(`${n" +
  "}/${r.name}`,t);je(n)}}var Ht=e=>Fe(E(e)),vn=e=>je(E(e)),qt=(e,t)=>yt(E(e),E(t)),Ln=(e,t=0)=>he(e,\"r" +
  "+\",n=>gt(n,t)),jn=Object.fromEntries(Object.entries({readFile:R,writeFile:Vt,appendFile:zt,stat:Wt,r" +
  "eaddir:Yt,mkdir:Kt,rm:Ze,unlink:Ht,rename:qt}).map(([e,t])=>[e,async(...n)=>t(...n)]));var nt=e=>e==" +
  "=void 0||e===\"en\"||e===\"en-US\",tt=(e,t,n)=>Object.defineProperty(e,t,{value:n,writable:!0,configurab" +
  "le:!0});function Fn(e,t={}){let{minimumFractionDigits:n=0,maximumFractionDigits:r=Math.max(n,3),...o" +
  "}=t;(!nt(e)||Object.keys(o).length>0)&&O(\"locale\");let[,i,s,a=\"\",c=\"0\"]=/^(-?)(\\d+)(?:\\.(\\d+))?(?:e(" +
  ".+))?$/.exec(`${this}`)??[];if(s===void 0)return`${this}`.replace(\"Infinity\",\"\\u221E\");let u=Number(" +
  "c)-a.length+r,[m,l]=[BigInt(s+a),10n**BigInt(Math.abs(u))],S=`${u<0?(m+l/2n)/l:m*l}`.padStart(r+1,\"0" +
  "\"),A=S.length-r,I=S.slice(A).replace(/0+$/,\"\").padEnd(n,\"0\");return`${i}${S.slice(0,A).replace(/\\B(?" +
  "=(\\d{3})+$)/g,\",\")}${I&&`.${I}`}`}var Rn=`\t\n\\r _-,;:!?.'\"()[]{}@*/\\\\&#%\\`^+<=>|~$0123456789abcdefghi" +
  "jklmnopqrstuvwxyz`,In=\"\\u0301\\u0300\\u0306\\u0302\\u030C\\u030A\\u0308\\u0303\\u0327\";function Jt(e){let[t," +
  "n,r]=[\"\",\"\",\"\"];for(let o of e.normalize(\"NFD\")){let i=o.toLowerCase(),[s,a]=[Rn.indexOf(i),In.index" +
  "Of(o)];s<0&&a<0&&O(\"locale\"),n+=String.fromCharCode(a+2),!(a>=0)&&(t+=s<0?i:String.fromCharCode(s+1)" +
  ",r+=i===o?\"a\":\"b\")}return`${t}\\0${n}\\0${r}`}function Bn(e,t,n){(!nt(t)||n!==void 0)&&O(\"locale\");let" +
  "[r,o]=[Jt(`${this}`),Jt(`${e}`)];return r<o?-1:+(r>o)}var Gt=e=>`${e.getMonth()+1}/${e.getDate()}/${" +
  "e.getFullYear()}`;function Xt(e){let[t=\"\",n,r]=e.toTimeString().split(/[: ]/);return`${Number(t)%12|" +
  "|12}:${n}:${r} ${Number(t)<12?\"AM\":\"PM\"}`}var Nn={toLocaleString:e=>`${Gt(e)}, ${Xt(e)}`,toLocaleDat" +
  "eString:Gt,toLocaleTimeString:Xt};function Qt(){for(let{prototype:e}of[Number,BigInt])tt(e,\"toLocale" +
  "String\",Fn);tt(String.prototype,\"localeCompare\",Bn);for(let[e,t]of Object.entries(Nn))tt(Date.protot" +
  "ype,e,function(n,r){return(!nt(n)||r!==void 0)&&O(\"locale\"),Number.isNaN(this.getTime())?\"Invalid Da" +
  "te\":t(this)})}var st={};Se(st,{basename:()=>_n,dirname:()=>it,extname:()=>Pn,isAbsolute:()=>Zt,join:" +
  "()=>Mn,normalize:()=>rt,resolve:()=>ot,sep:()=>Cn});var Cn=\"/\";function rt(e){let t=[];for(let r of " +
  "e.split(\"/\"))r===\"\"||r===\".\"||(r!==\"..\"||t.length===0||t.at(-1)===\"..\"?(r!==\"..\"||!e.startsWith(\"/\")" +
  ")&&t.push(r):t.pop());let n=t.join(\"/\");return e.startsWith(\"/\")?`/${n}`:n||\".\"}var Mn=(...e)=>rt(e." +
  "filter(t=>t!==\"\").join(\"/\")),Zt=e=>e.startsWith(\"/\"),ot=(...e)=>rt(`/${e.slice(Math.max(0,e.findLast" +
  "Index(Zt))).join(\"/\")}`),it=e=>{let t=e.replace(/\\/+$/,\"\").lastIndexOf(\"/\");return t<0?\".\":e.slice(0" +
  ",t)||\"/\"},_n=(e,t=\"\")=>{let n=e.replace(/\\/+$/,\"\").split(\"/\").at(-1);return t!==\"\"&&n!==t&&n.endsWit" +
  "h(t)?n.slice(0,-t.length):n},Pn=e=>/(?<=[^/])\\.[^./]*$/.exec(e)?.[0]??\"\";var P=class{registered=new " +
  "Map;on(t,n,r=!1){return this.registered.set(t,[...this.registered.get(t)??[],{listener:n,once:r}]),t" +
  "his}once(t,n){return this.on(t,n,!0)}off(t,n){return this.registered.set(t,this.registered.get(t)?.f" +
  "ilter(r=>r.listener!==n)??[]),this}removeListener(t,n){return this.off(t,n)}emit(t,...n){let r=this." +
  "registered.get(t)??[];for(let{listener:o,once:i}of r)i&&this.off(t,o),o.apply(this,n);return r.lengt" +
  "h>0}};var en=e=>({fd:e,isTTY:!1,write(t,...n){w(e,y(t,n[0]));let r=n.at(-1);return typeof r==\"functi" +
  "on\"&&Pe(r),!0},end(t){t!==void 0&&this.write(t)},on(){return this}}),Vn={fd:0,isTTY:!1,encoding:void" +
  " 0,setEncoding(e){return this.encoding=e,this},resume(){return this},on(e,t){return e===\"data\"&&Prom" +
  "ise.resolve().then(()=>{let n=R(0,this.encoding);n.length>0&&t(n)}),(e===\"end\"||e===\"close\")&&Promis" +
  "e.resolve().then(()=>Promise.resolve().then(()=>t())),this},async*[Symbol.asyncIterator](){let e=thi" +
  "s.encoding===void 0?\"\":R(0,this.encoding);for(e!==\"\"&&(yield e);;){let t=new p(65536),n=W(0,t);if(n=" +
  "==0)return;yield new p(t.subarray(0,n))}}},zn=()=>{},at,tn,ct=1000000000n;function Wn([e,t]=[0,0]){l" +
  "et n=Ke()-BigInt(e)*ct-BigInt(t);return[Number(n/ct),Number(n%ct)]}var rn=new P,nn=!1;function Yn(e)" +
  "{return e!==void 0&&(k.exitCode=e),nn||(nn=!0,rn.emit(\"exit\",k.exitCode??0)),C(k.exitCode??0)}var Kn" +
  "={get argv(){return at??=ie(),at},set argv(e){at=e},env:Object.fromEntries(ht().map(e=>[e.slice(0,e." +
  "indexOf(\"=\")),e.slice(e.indexOf(\"=\")+1)])),platform:\"wasi\",arch:\"wasm32\",version:\"v24.0.0\",versions:" +
  "{node:\"24.0.0\"},get pid(){return tn??=2+Math.floor(Math.random()*2**30),tn},exitCode:void 0,stdin:Vn" +
  ",stdout:en(1),stderr:en(2),cwd:()=>\"/\",exit:Yn,nextTick:Pe,hrtime:Object.assign(Wn,{bigint:Ke}),upti" +
  "me:()=>pe()/1e3,memoryUsage:()=>({rss:0,heapTotal:0,heapUsed:0,external:0}),emitWarning:zn},k=Object" +
  ".setPrototypeOf(Kn,rn);var ut={};Se(ut,{createInterface:()=>Hn});function Hn(){let e=()=>{let i=R(0," +
  "\"utf8\").split(/\\r?\\n/);return i.at(-1)===\"\"&&i.pop(),i},t={line:[],close:[]},n=!1,r=()=>{for(let o o" +
  "f t.close?.splice(0)??[])o()};return{on(o,i){return t[o]?.push(i),n||(n=!0,Promise.resolve().then(()" +
  "=>{for(let s of e())for(let a of t.line??[])a(s);r()})),this},close:r,async*[Symbol.asyncIterator]()" +
  "{yield*e()}}}var ft=class extends P{writableEnded=!1;bytesWritten=0;fd;encoding;constructor(t,n){sup" +
  "er();let{flags:r=\"w\",encoding:o=\"utf8\",fd:i}=typeof n==\"string\"?{encoding:n}:n;this.fd=i??ye(t,r),th" +
  "is.encoding=o,j(()=>{this.emit(\"open\",this.fd),this.emit(\"ready\")})}write(t,n,r){if(this.writableEnd" +
  "ed)throw new Error(\"write after end\");let o=typeof n==\"string\"?n:this.encoding;this.bytesWritten+=Xe" +
  "(this.fd,y(t,o));let i=typeof n==\"function\"?n:r;return i&&j(i),!0}end(...t){let[n,r]=t.filter(o=>typ" +
  "eof o!=\"function\");return n!==void 0&&this.write(n,r),this.writableEnded?this:(this.writableEnded=!0" +
  ",be(this.fd),j(()=>{t.find(o=>typeof o==\"function\")?.(),this.emit(\"finish\"),this.emit(\"close\")}),thi" +
  "s)}close(t){this.end(t)}},on=(e,t={})=>new ft(e,t);var ke={...et,createWriteStream:on},Oe={getRandom" +
  "Values:e=>(se(new Uint8Array(e.buffer,e.byteOffset,e.byteLength)),e),randomBytes:e=>Oe.getRandomValu" +
  "es(new p(e)),createHash:()=>{throw new Error(\"crypto.createHash is not available: import a package s" +
  "uch as @noble/hashes.\")}},te=new Uint32Array(1024),we=te.length;Math.random=()=>(we===te.length&&(Oe" +
  ".getRandomValues(te),we=0),(te[we++]*2**21+(te[we++]>>>11))/2**53);Qt();Mt();var cn={now:pe,get time" +
  "Origin(){return U()}},sn={fs:ke,\"fs/promises\":ke.promises,process:k,path:st,readline:ut,buffer:{Buff" +
  "er:p},crypto:Oe,perf_hooks:{performance:cn},os:{EOL:`\n`,cpus:()=>[{}],platform:()=>\"wasi\",tmpdir:()=" +
  ">\"/tmp\"},util:{inspect:x,format:ue,TextEncoder:K,TextDecoder:H},timers:{setTimeout:Me,setInterval:_e" +
  ",setImmediate:j,clearTimeout:_,clearInterval:_}};function dt(e){let t=sn[e.replace(/^node:/,\"\")];if(" +
  "t)return t;throw Object.assign(new Error(`Cannot find module '${e}': there is ${Object.keys(sn).join" +
  "(\", \")}, and what is bundled.`),{code:\"MODULE_NOT_FOUND\"})}var qn={console:Bt,process:k,require:dt,p" +
  "erformance:cn,crypto:Oe,Buffer:p,TextEncoder:K,TextDecoder:H,setTimeout:Me,setInterval:_e,setImmedia" +
  "te:j,clearTimeout:_,clearInterval:_,clearImmediate:_,global:globalThis,module:{exports:{}},exports:{" +
  "}};for(let[e,t]of Object.entries(qn))Object.defineProperty(globalThis,e,{value:t,writable:!0,configu" +
  "rable:!0});var xe=new Map;function an(e){if(V===\"running\"&&k.emit(\"uncaughtException\",e))return;let " +
  "t=e instanceof Error?J(e):`Uncaught ${x(e)}`;w(2,D(`${t}\n`)),k.exit(1)}function Jn(e,t){let n=e.repl" +
  "ace(/^node:/,\"\");if(t!==void 0)return/^\\.{0,2}\\//.test(e)?ot(\"/\",it(t),e):(dt(n),n);if(e.startsWith(" +
  "\"/\")){let{calls:o}=B,i=ke.readFileSync(e,\"utf8\");return B.calls=o,i}let r=Object.keys(dt(n)).filter(" +
  "o=>o!==\"default\");return`const it = require(\"${n}\"); export default it; export const { ${r.join(\", \"" +
  ")} } = it;`}var V=\"new\",lt=!1;function Gn(){let[,e=\"\",...t]=ie();if(V=e===\"--prepare\"?\"preparing\":\"r" +
  "unning\",B.calls=0,V===\"running\"){let n=ke.readFileSync(e,\"utf8\");Ae(n,e),/^(import|export)[ {]/m.tes" +
  "t(n)||de()}else t.length>0&&Ae(t.map(n=>`import ${JSON.stringify(n)};`).join(\"\"),\"/prepare\")}functio" +
  "n Xn(e,t,n){if(e!==void 0)return n?xe.delete(e):xe.set(e,t),1;try{if(V===\"new\")return Gn(),1;if(de()" +
  ")return 1;for(let[r,o]of xe)return xe.delete(r),k.emit(\"unhandledRejection\",o,r)||an(o),1;if(V===\"pr" +
  "eparing\")return(B.calls>0||Ve())&&C(1),V=\"new\",0;Ve()?lt=!1:lt?k.exit():(lt=!0,k.emit(\"beforeExit\",k" +
  ".exitCode??0))}catch(r){an(r)}return 1}mt(Xn,Jn);})();";
