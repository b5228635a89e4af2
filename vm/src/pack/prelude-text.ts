// Built from prelude/ by scripts/generate.ts. Do not edit.
export const preludeText =
  "\"use strict\";(()=>{var fn=Object.defineProperty;var Ae=(e,t)=>{for(var n in t)fn(e,n,{get:t[n],enume" +
  "rable:!0})};var ln=$,d={read:10,write:11,close:12,seek:13,setSize:14,readFolder:15,open:16,stat:17,m" +
  "akeFolder:18,removeFolder:19,unlink:20,rename:21,argumentSizes:22,arguments:23,variableSizes:24,vari" +
  "ables:25,random:26,poll:27,exit:28},N={calls:0};function f(e,...t){return e>=d.read&&N.calls++,ln(e," +
  "...t)}Reflect.deleteProperty(globalThis,\"$\");var dt=(e,t)=>{f(0,e,t)},Se=(e,t)=>f(1,e,t),T=e=>f(2,e)" +
  ",D=e=>new Uint8Array(f(3,e)),De=new ArrayBuffer(1024),b=new DataView(De),g=T(De);function B(e){retur" +
  "n e.length===0?\"\":f(4,T(e.buffer)+e.byteOffset,e.length)}var dn={8:[\"EBADF\",\"bad file descriptor\"],2" +
  "0:[\"EEXIST\",\"file already exists\"],22:[\"EFBIG\",\"file too large\"],28:[\"EINVAL\",\"invalid argument\"],31" +
  ":[\"EISDIR\",\"illegal operation on a directory\"],33:[\"EMFILE\",\"too many open files\"],37:[\"ENAMETOOLONG" +
  "\",\"name too long\"],44:[\"ENOENT\",\"no such file or directory\"],51:[\"ENOSPC\",\"no space left on device\"]" +
  ",54:[\"ENOTDIR\",\"not a directory\"],55:[\"ENOTEMPTY\",\"directory not empty\"],69:[\"EROFS\",\"read-only file" +
  " system (write to /out or /tmp)\"]};function h(e,t,n){if(e===0)return;let[r,o]=dn[e]??[\"EIO\",`error $" +
  "{e}`],i=n===void 0?\"\":` '${n}'`;throw Object.assign(new Error(`${r}: ${o}, ${t}${i}`),{code:r,errno:" +
  "e,syscall:t,path:n})}function mt(e){b.setUint32(0,T(e.buffer)+e.byteOffset,!0),b.setUint32(4,e.lengt" +
  "h,!0)}function W(e,t){return t.length===0?0:(mt(t),h(f(d.read,e,g,1,g+8),\"read\"),b.getUint32(8,!0))}" +
  "function w(e,t){t.length!==0&&(mt(t),h(f(d.write,e,g,1,g+8),\"write\"))}var v=3,ne=new Map;function L(" +
  "e){let t=ne.get(e);return t||(ne.size>64&&ne.clear(),t=D(e===\"\"?\".\":e),ne.set(e,t)),[T(t.buffer),t.l" +
  "ength]}function Ee(e,{how:t,reads:n,writes:r,appends:o}){let i=(n?2:0)+(r?64:0);return h(f(d.open,v," +
  "1,...L(e),t,i,i,o?1:0,g),\"open\",e),b.getUint32(0,!0)}var Ue=e=>h(f(d.close,e),\"close\");function Te(e" +
  ",t,n){return h(f(d.seek,e,t,n,g),\"seek\"),Number(b.getBigUint64(0,!0))}var pt=(e,t)=>h(f(d.setSize,e," +
  "t),\"ftruncate\");function oe(e){return h(f(d.stat,v,1,...L(e),g),\"stat\",e),{size:Number(b.getBigUint6" +
  "4(32,!0)),isFolder:b.getUint8(16)===3}}var mn={how:2,reads:!0,writes:!1,appends:!1};function ve(e){l" +
  "et t=Ee(e,mn),n=new Uint8Array(65536),r=new DataView(n.buffer),o=T(n.buffer),i=[],s=0;try{for(;;){h(" +
  "f(d.readFolder,t,o,n.length,s,g),\"scandir\",e);let a=b.getUint32(0,!0),c=0;for(;c+24<=a;){let u=r.get" +
  "Uint32(c+16,!0),m=c+24+u;if(m>a)break;let l=B(n.subarray(c+24,m));s=Number(r.getBigUint64(c,!0)),l!=" +
  "=\".\"&&l!==\"..\"&&i.push({name:l,isFolder:r.getUint8(c+20)===3}),c=m}if(a<n.length)return i}}finally{U" +
  "e(t)}}var Le=e=>h(f(d.makeFolder,v,...L(e)),\"mkdir\",e),je=e=>h(f(d.removeFolder,v,...L(e)),\"rmdir\",e" +
  "),Re=e=>h(f(d.unlink,v,...L(e)),\"unlink\",e),gt=(e,t)=>h(f(d.rename,v,...L(e),v,...L(t)),\"rename\",e);" +
  "function yt(e,t){f(e,g,g+4);let[n,r]=[b.getUint32(0,!0),b.getUint32(4,!0)];if(n===0)return[];let o=n" +
  "ew Uint32Array(n),i=new Uint8Array(r),s=T(i.buffer);return f(t,T(o.buffer),s),Array.from(o,a=>B(i.su" +
  "barray(a-s,i.indexOf(0,a-s))))}var ie=()=>yt(d.argumentSizes,d.arguments),bt=()=>yt(d.variableSizes," +
  "d.variables),re;function se(e){if(e.length===0)return;if(re===void 0){f(d.random,T(e.buffer)+e.byteO" +
  "ffset,e.length);return}let t=re;re=void 0,e.set(t.subarray(0,e.length)),se(e.subarray(t.length))}fun" +
  "ction ht(){let e=new Uint8Array(8);return se(e),re=e,new DataView(e.buffer).getUint32(0)}function wt" +
  "(e){new Uint8Array(De,0,48).fill(0),b.setUint32(16,1,!0),b.setBigUint64(24,BigInt(Math.ceil(e*1e6))," +
  "!0),f(d.poll,g,g+64,1,g+128)}function C(e){throw f(d.exit,e),new Error(\"exit\")}var Y=\"ABCDEFGHIJKLMN" +
  "OPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/\";function kt(e){let t=\"\";for(let n=0;n<e.length;n" +
  "+=3){let r=e.length-n,o=(e[n]??0)<<16|(e[n+1]??0)<<8|(e[n+2]??0);t+=Y[o>>18]+Y[o>>12&63],t+=r>1?Y[o>" +
  ">6&63]:\"=\",t+=r>2?Y[o&63]:\"=\"}return t}function Ot(e){let t=[],n=0,r=0;for(let o of e.replaceAll(\"-\"" +
  ",\"+\").replaceAll(\"_\",\"/\")){let i=Y.indexOf(o);i<0||(n=(n<<6|i)&16777215,r+=6,!(r<8)&&(r-=8,t.push(n>" +
  ">r&255)))}return t}var Fe=e=>e.split(\"\").map(t=>t.charCodeAt(0)),Ie=e=>Array.from(e,t=>String.fromCh" +
  "arCode(t)).join(\"\"),$t={from:Fe,to:Ie},pn={utf8:{from:D,to:B},hex:{from:e=>(e.match(/../g)??[]).map(" +
  "t=>Number.parseInt(t,16)),to:e=>Array.from(e,t=>t.toString(16).padStart(2,\"0\")).join(\"\")},base64:{fr" +
  "om:Ot,to:kt},base64url:{from:Ot,to:e=>kt(e).replaceAll(\"+\",\"-\").replaceAll(\"/\",\"_\").replaceAll(\"=\",\"" +
  "\")},latin1:$t,binary:$t,ascii:{from:Fe,to:e=>Ie(e.map(t=>t&127))},utf16le:{from:e=>new Uint8Array(Ui" +
  "nt16Array.from(Fe(e)).buffer),to:e=>Ie(new Uint16Array(Uint8Array.from(e).buffer,0,e.length>>1))}};f" +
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
  "f ArrayBuffer?B(new Uint8Array(t)):B(new Uint8Array(t.buffer,t.byteOffset,t.byteLength))}};var ae={t" +
  "ickNanoseconds:{interpreted:125,compiled:10},startSeconds:31104e3,mostReads:1e6};var Ne=\"A Python sc" +
  "ript can also run in a pool with --native (native=True).\",ce={date:{code:77001,cause:\"The task uses " +
  "today's date, which the sandbox does not know.\",remedy:`Pass the date as an argument or input, and l" +
  "eave it out of printed messages. ${Ne}`},timeLimit:{code:77002,cause:\"The task depends on a time lim" +
  "it, but the sandbox's clock does not measure computing time.\",remedy:`Remove the timeout, or limit t" +
  "he work by a count instead. ${Ne}`},overflow:{code:77003,cause:\"A 32-bit integer overflowed in numpy" +
  ". In the sandbox, np.intp and np.long have 32 bits, like np.int32.\",remedy:`Convert the array with ." +
  "astype(np.int64), or use np.uint32 if it is meant to wrap around. ${Ne}`},randomCount:{code:77004,ca" +
  "use:\"np.random drew a count that does not fit the sandbox's 32 bits.\",remedy:\"Use np.random.default_" +
  "rng(), which draws counts of 64 bits.\"},locale:{code:77005,cause:\"The task formats or compares text " +
  "with locale data that the sandbox does not have.\",remedy:\"Use the locale en-US without options, comp" +
  "are strings with < and >, or format the values after the job.\"}};var St=e=>`${ce[e].cause} ${ce[e].r" +
  "emedy}`;function q(e,t,[n,r],o){if(t.length===0)return`${e}${n}${r}`;let i=t.join(\", \");return i.len" +
  "gth+o+e.length+13<=80&&!i.includes(`\n`)?`${e}${n} ${i} ${r}`:Be(e,t,`${n}${r}`)}var Be=(e,t,[n,r])=>" +
  "`${e}${n}\n  ${t.join(`,\n`).replaceAll(`\n`,`\n  `)}\n${r}`;function Dt(e,t,n,r){if(e.length<=6)return;l" +
  "et o=e.reduce((m,{length:l})=>m+l+2,0),i=Math.max(...e.map(({length:m})=>m))+2;if(3*i+n>=80||o/i<=5&" +
  "&i>8)return;let s=Math.max(i-3-Math.sqrt(i-o/(e.length+Number(r))),1),a=Math.round(Math.sqrt(2.5*s*e" +
  ".length)/s),c=Math.min(a,Math.floor((80-n)/i),12);if(c<=1)return;let u=Array.from({length:c},(m,l)=>" +
  "Math.max(...e.filter((A,S)=>S%c===l).map(({length:A})=>A)));return Array.from({length:Math.ceil(e.le" +
  "ngth/c)},(m,l)=>e.slice(l*c,(l+1)*c).map((S,I)=>{let z=u[I];return t?`${S.padStart(z)}, `:`${S}, `.p" +
  "adEnd(z+2)}).join(\"\").trimEnd().slice(0,-1))}function Et(e){let[t=[],...n]=e,r=t.map((s,a)=>e.reduce" +
  "((c,u)=>Math.max(c,u[a]?.length??0),0)),o=([s,a,c])=>`${s}${r.map(u=>\"\\u2500\".repeat(u+2)).join(a)}$" +
  "{c}`,i=s=>`\\u2502 ${r.map((a,c)=>(s[c]??\"\").padEnd(a)).join(\" \\u2502 \")} \\u2502`;return[o(\"\\u250C\\u2" +
  "52C\\u2510\"),i(t),o(\"\\u251C\\u253C\\u2524\"),...n.map(i),o(\"\\u2514\\u2534\\u2518\")].join(`\n`)}var gn=2,Ut=" +
  "100,yn=e=>{let t=Object.getPrototypeOf(e);return t===null||t===Object.prototype},Tt=e=>e.includes(\"'" +
  "\")&&!e.includes('\"')?JSON.stringify(e):`'${JSON.stringify(e).slice(1,-1).replaceAll('\\\\\"','\"').repla" +
  "ceAll(\"'\",\"\\\\'\")}'`;function x(e,t=gn,n=[]){if(typeof e==\"string\")return Tt(e);if(typeof e==\"bigint\"" +
  ")return`${e}n`;if(Object.is(e,-0))return\"-0\";if(typeof e==\"function\")return`[${bn(e)?\"class\":\"Functi" +
  "on\"}: ${e.name||\"(anonymous)\"}]`;if(typeof e!=\"object\"||e===null)return String(e);if(n.includes(e))r" +
  "eturn\"[Circular]\";if(e instanceof Error)return J(e);if(e instanceof Date)return Number.isNaN(e.getTi" +
  "me())?\"Invalid Date\":e.toISOString();if(e instanceof RegExp)return String(e);if(e instanceof p){let " +
  "u=e.length>50?` ... ${e.length-50} more bytes`:\"\";return`<Buffer ${e.toString(\"hex\").slice(0,100).ma" +
  "tch(/../g)?.join(\" \")??\"\"}${u}>`}if(e instanceof Promise)return\"Promise { ... }\";let r=u=>x(u,t-1,[." +
  "..n,e]),o=e,i=e.constructor?.name??\"\",s=Array.isArray(e)||ArrayBuffer.isView(e)&&!(e instanceof Data" +
  "View);if(t<0&&(s?o.length:Object.keys(e).length)>0)return s?\"[Array]\":`[${i||\"Object\"}]`;let a=2*n.l" +
  "ength;if(s){let u=Array.from({length:Math.min(o.length,Ut)},($e,un)=>o[un]),m=u.map(r),l=o.length-Ut" +
  ",A=l>0?[`... ${l} more item${l>1?\"s\":\"\"}`]:[],S=Array.isArray(e)?\"\":`${i}(${o.length}) `,I=u.every($" +
  "e=>typeof $e==\"number\"||typeof $e==\"bigint\"),z=Dt(m,I,a,l>0);return z?Be(S,[...z,...A],\"[]\"):q(S,[.." +
  ".m,...A],\"[]\",a)}if(e instanceof Map){let u=[...e].map(([m,l])=>`${r(m)} => ${r(l)}`);return q(`Map(" +
  "${e.size}) `,u,\"{}\",a)}if(e instanceof Set)return q(`Set(${e.size}) `,[...e].map(r),\"{}\",a);let c=Ob" +
  "ject.entries(e).map(([u,m])=>`${/^[a-z_]\\w*$/i.test(u)?u:Tt(u)}: ${r(m)}`);return q(yn(e)?\"\":`${i} `" +
  ",c,\"{}\",a)}var bn=e=>String(e).startsWith(\"class\");function J(e){let t=`${e.name}: ${e.message}`,r=(" +
  "e.stack??\"\").split(`\n`).filter(i=>i!==\"\"&&!/\\(\\$:|\\(native\\)/.test(i)).join(`\n`),o=r.startsWith(t)?r" +
  ":[t,r].filter(i=>i!==\"\").join(`\n`);return e.cause===void 0?o:`${o}\n  [cause]: ${x(e.cause)}`}functio" +
  "n ue(...e){let t=[...e],n=[];if(typeof t[0]==\"string\"&&t.length>1){let r=t.shift();n.push(r.replace(" +
  "/%[sdifjoOc%]/g,o=>{if(o===\"%%\")return\"%\";if(t.length===0)return o;let i=t.shift();return o===\"%s\"?t" +
  "ypeof i==\"string\"?i:x(i,0):o===\"%d\"||o===\"%f\"?String(Number(i)):o===\"%i\"?String(Math.trunc(Number(i)" +
  ")):o===\"%j\"?JSON.stringify(i)??\"undefined\":o===\"%c\"?\"\":x(i,4)}))}for(let r of t)n.push(typeof r==\"st" +
  "ring\"?r:x(r));return n.join(\" \")}function O(e){return w(2,D(`\n${J(new Error(St(e)))}\n`)),C(ce[e].cod" +
  "e)}var G=new Map,fe=0,M=0;function Ce(e,t,n,r){let o=Math.max(0,Number(t)||0);return fe++,G.set(fe,{" +
  "id:fe,due:M+o,every:n?Math.max(1,o):void 0,run:()=>e(...r)}),fe}var Me=(e,t,...n)=>Ce(e,t,!1,n),_e=(" +
  "e,t,...n)=>Ce(e,t,!0,n),j=(e,...t)=>Ce(e,0,!1,t),_=e=>{G.delete(e)},vt=()=>M,le=[];function Pe(e,..." +
  "t){le.push(()=>e(...t))}function de(){let e=le.length>0;for(;le.length>0;)le.shift()?.();return e}fu" +
  "nction Ve(){let e;for(let t of G.values())(!e||t.due<e.due)&&(e=t);return e?(e.due>M&&(wt(e.due-M),M" +
  "=e.due),G.delete(e.id),e.every!==void 0&&G.set(e.id,{...e,due:M+e.every}),e.run(),de(),!0):!1}var Rt" +
  "=Date.now(),ze,[We,Lt,jt]=[0,0,0];function me(){let e=vt();return e!==jt&&([Lt,jt]=[We,e]),++We-Lt>a" +
  "e.mostReads&&O(\"timeLimit\"),e+We*ae.tickNanoseconds.compiled/1e6}function U(){if(ze===void 0){let e=" +
  "ht();ze=e%ae.startSeconds*1e3+1+e%499}return Rt+ze}var pe=()=>me()+U()%1e8/1e7,Ye=()=>BigInt(U()-Rt)" +
  "*1000000n+BigInt(Math.round(me()*1e6));var Q=\"\",Ft=e=>(...t)=>{let n=ue(...t);w(e,D(`${Q===\"\"?n:n.re" +
  "place(/^/gm,Q)}\n`))},[R,ge]=[Ft(1),Ft(2)],It=()=>{},X=e=>typeof e==\"object\"&&e!==null;function hn(e," +
  "t){if(!X(e)||e instanceof Map||e instanceof Set){R(e);return}let n=Object.values(e),r=t??[...new Set" +
  "(n.filter(X).flatMap(Object.keys))],o=Object.entries(e).map(([i,s])=>[i,...r.map(a=>X(s)&&a in s?x(s" +
  "[a],0):\"\"),X(s)?\"\":x(s)]);R(Et([[\"(index)\",...r,...n.every(X)?[]:[\"Values\"]],...o]))}var Nt={log:R,i" +
  "nfo:R,debug:R,table:hn,dir:(e,{depth:t}={})=>R(x(e,t===null?Number.POSITIVE_INFINITY:t)),error:ge,wa" +
  "rn:ge,trace:ge,assert:(e,...t)=>{e||ge(\"Assertion failed\",...t)},time:It,timeEnd:It,group:(...e)=>{e" +
  ".length>0&&R(...e),Q+=\"  \"},groupEnd:()=>{Q=Q.slice(2)}};var Z=864e5,Ct=400,wn=1e13,xn=200,kn=/^(get" +
  "(UTC)?(FullYear|Year|Month|Date|Day)|to(ISO|UTC|GMT|Date)?String)$/,Ke=new Set,He=0,qe=e=>Ke.has(e%Z" +
  ")&&Math.abs(e-U())<Ct*Z;function On(){for(let e of Object.getOwnPropertyNames(Date.prototype).filter" +
  "(t=>kn.test(t))){let t=Reflect.get(Date.prototype,e);Reflect.set(Date.prototype,e,function(){return " +
  "qe(this.getTime())?O(\"date\"):t.call(this)})}}var $n=e=>e!==0&&Math.abs(e)<wn&&(e<U()-Z||e>U()+Ct*Z);" +
  "function An(){let e=Date.prototype[Symbol.toPrimitive],t,n=xn;function r(o){let i=e.call(this,o);if(" +
  "typeof i!=\"number\")return i;let s=t;if(qe(i)&&(He=2),t=He-- >0&&n-- >0?{time:i,place:new Error().sta" +
  "ck}:void 0,t===void 0||s===void 0||t.place!==s.place)return i;let a=[s.time,i];return a.some(qe)&&a." +
  "some($n)?O(\"date\"):i}Object.defineProperty(Date.prototype,Symbol.toPrimitive,{value:r})}function Bt(" +
  "){Ke.size===0&&(On(),An()),He=1;let e=U()+Math.floor(me());return Ke.add(e%Z),e}function Mt(){Date.n" +
  "ow=Bt,globalThis.Date=new Proxy(Date,{apply:()=>O(\"date\"),construct:(e,t,n)=>Reflect.construct(e,t.l" +
  "ength>0?t:[Bt()],n)}),Date.prototype.constructor=Date}var Ze={};Ae(Ze,{appendFileSync:()=>zt,closeSy" +
  "nc:()=>be,existsSync:()=>Xe,mkdirSync:()=>Kt,openSync:()=>ye,promises:()=>Ln,readFileSync:()=>F,read" +
  "Sync:()=>Un,readdirSync:()=>Yt,renameSync:()=>qt,rmSync:()=>Qe,rmdirSync:()=>Tn,statSync:()=>Wt,trun" +
  "cateSync:()=>vn,unlinkSync:()=>Ht,writeFileSync:()=>Vt,writeSync:()=>Ge});var ee=1,Sn=4,_t=8,Pt={r:{" +
  "how:0,reads:!0,writes:!1,appends:!1},\"r+\":{how:0,reads:!0,writes:!0,appends:!1},w:{how:ee|_t,reads:!" +
  "1,writes:!0,appends:!1},wx:{how:ee|Sn,reads:!1,writes:!0,appends:!1},\"w+\":{how:ee|_t,reads:!0,writes" +
  ":!0,appends:!1},a:{how:ee,reads:!1,writes:!0,appends:!0},\"a+\":{how:ee,reads:!0,writes:!0,appends:!0}" +
  "},Dn={\"/dev/stdin\":0,\"/dev/stdout\":1,\"/dev/stderr\":2},Je=e=>typeof e==\"string\"?e:e?.encoding,E=e=>St" +
  "ring(e).startsWith(\"file://\")?decodeURIComponent(String(e).slice(7)):String(e);function ye(e,t=\"r\"){" +
  "let n=E(e),r=Dn[n];if(r!==void 0)return r;let o=Pt[t];if(!o)throw new TypeError(`The flag ${t} is no" +
  "t known: use ${Object.keys(Pt).join(\", \")}.`);return Ee(n,o)}function be(e){e>2&&Ue(e)}function he(e" +
  ",t,n){if(typeof e==\"number\")return n(e);let r=ye(e,t);try{return n(r)}finally{be(r)}}function En(e){" +
  "let t=[];for(let n=65536;;n=Math.min(2*n,2**24)){let r=new Uint8Array(n),o=W(e,r);if(o===0)return p." +
  "concat(t);t.push(r.subarray(0,o))}}function F(e,t){let n=he(e,\"r\",En),r=Je(t);return r===void 0?n:n." +
  "toString(r)}function Vt(e,t,n){let r=(typeof n==\"object\"?n.flag:void 0)??\"w\";he(e,r,o=>w(o,y(t,Je(n)" +
  ")))}function zt(e,t,n){he(e,\"a\",r=>w(r,y(t,Je(n))))}function Un(e,t,n=0,r=t.byteLength-n,o){return t" +
  "ypeof o==\"number\"&&Te(e,o,0),W(e,y(t).subarray(n,n+r))}function Ge(e,t,n,r,o){let i=typeof t==\"strin" +
  "g\"?n:o;typeof i==\"number\"&&Te(e,i,0);let s=y(t),a=typeof t==\"string\"?0:n??0,c=s.subarray(a,typeof t=" +
  "=\"string\"||r===void 0?void 0:a+r);return w(e,c),c.length}function Xe(e){try{return oe(E(e)),!0}catch" +
  "{return!1}}function Wt(e){let{size:t,isFolder:n}=oe(E(e));return{size:t,isDirectory:()=>n,isFile:()=" +
  ">!n,isSymbolicLink:()=>!1}}function Yt(e,t){let n=ve(E(e));return t?.withFileTypes?n.map(({name:r,is" +
  "Folder:o})=>({name:r,isDirectory:()=>o,isFile:()=>!o})):n.map(({name:r})=>r).sort()}function Kt(e,t)" +
  "{let n=E(e);if(typeof t!=\"object\"||!t.recursive){Le(n);return}let r=n.split(\"/\");for(let o=1;o<=r.le" +
  "ngth;o++){let i=r.slice(0,o).join(\"/\");i!==\"\"&&!Xe(i)&&Le(i)}}function Qe(e,t){let n=E(e);if(!(t?.fo" +
  "rce&&!Xe(n))){if(!oe(n).isFolder){Re(n);return}if(t?.recursive)for(let r of ve(n))Qe(`${n}/${r.name}" +
  "`,t);je(n)}}var Ht=e=>Re(E(e)),Tn=e=>je(E(e)),qt=(e,t)=>gt(E(e),E(t)),vn=(e,t=0)=>he(e,\"r+\",n=>pt(n," +
  "t)),Ln=Object.fromEntries(Object.entries({readFile:F,writeFile:Vt,appendFile:zt,stat:Wt,readdir:Yt,m" +
  "kdir:Kt,rm:Qe,unlink:Ht,rename:qt}).map(([e,t])=>[e,async(...n)=>t(...n)]));var tt=e=>e===void 0||e=" +
  "==\"en\"||e===\"en-US\",et=(e,t,n)=>Object.defineProperty(e,t,{value:n,writable:!0,configurable:!0});fun" +
  "ction jn(e,t={}){let{minimumFractionDigits:n=0,maximumFractionDigits:r=Math.max(n,3),...o}=t;(!tt(e)" +
  "||Object.keys(o).length>0)&&O(\"locale\");let[,i,s,a=\"\",c=\"0\"]=/^(-?)(\\d+)(?:\\.(\\d+))?(?:e(.+))?$/.exe" +
  "c(`${this}`)??[];if(s===void 0)return`${this}`.replace(\"Infinity\",\"\\u221E\");let u=Number(c)-a.length" +
  "+r,[m,l]=[BigInt(s+a),10n**BigInt(Math.abs(u))],A=`${u<0?(m+l/2n)/l:m*l}`.padStart(r+1,\"0\"),S=A.leng" +
  "th-r,I=A.slice(S).replace(/0+$/,\"\").padEnd(n,\"0\");return`${i}${A.slice(0,S).replace(/\\B(?=(\\d{3})+$)" +
  "/g,\",\")}${I&&`.${I}`}`}var Rn=`\t\n\\r _-,;:!?.'\"()[]{}@*/\\\\&#%\\`^+<=>|~$0123456789abcdefghijklmnopqrst" +
  "uvwxyz`,Fn=\"\\u0301\\u0300\\u0306\\u0302\\u030C\\u030A\\u0308\\u0303\\u0327\";function Jt(e){let[t,n,r]=[\"\",\"\"" +
  ",\"\"];for(let o of e.normalize(\"NFD\")){let i=o.toLowerCase(),[s,a]=[Rn.indexOf(i),Fn.indexOf(o)];s<0&" +
  "&a<0&&O(\"locale\"),n+=String.fromCharCode(a+2),!(a>=0)&&(t+=s<0?i:String.fromCharCode(s+1),r+=i===o?\"" +
  "a\":\"b\")}return`${t}\\0${n}\\0${r}`}function In(e,t,n){(!tt(t)||n!==void 0)&&O(\"locale\");let[r,o]=[Jt(`" +
  "${this}`),Jt(`${e}`)];return r<o?-1:+(r>o)}var Gt=e=>`${e.getMonth()+1}/${e.getDate()}/${e.getFullYe" +
  "ar()}`;function Xt(e){let[t=\"\",n,r]=e.toTimeString().split(/[: ]/);return`${Number(t)%12||12}:${n}:$" +
  "{r} ${Number(t)<12?\"AM\":\"PM\"}`}var Nn={toLocaleString:e=>`${Gt(e)}, ${Xt(e)}`,toLocaleDateString:Gt," +
  "toLocaleTimeString:Xt};function Qt(){for(let{prototype:e}of[Number,BigInt])et(e,\"toLocaleString\",jn)" +
  ";et(String.prototype,\"localeCompare\",In);for(let[e,t]of Object.entries(Nn))et(Date.prototype,e,funct" +
  "ion(n,r){return(!tt(n)||r!==void 0)&&O(\"locale\"),Number.isNaN(this.getTime())?\"Invalid Date\":t(this)" +
  "})}var it={};Ae(it,{basename:()=>Mn,dirname:()=>ot,extname:()=>_n,isAbsolute:()=>Zt,join:()=>Cn,norm" +
  "alize:()=>nt,resolve:()=>rt,sep:()=>Bn});var Bn=\"/\";function nt(e){let t=[];for(let r of e.split(\"/\"" +
  "))r===\"\"||r===\".\"||(r!==\"..\"||t.length===0||t.at(-1)===\"..\"?(r!==\"..\"||!e.startsWith(\"/\"))&&t.push(r" +
  "):t.pop());let n=t.join(\"/\");return e.startsWith(\"/\")?`/${n}`:n||\".\"}var Cn=(...e)=>nt(e.filter(t=>t" +
  "!==\"\").join(\"/\")),Zt=e=>e.startsWith(\"/\"),rt=(...e)=>nt(`/${e.slice(Math.max(0,e.findLastIndex(Zt)))" +
  ".join(\"/\")}`),ot=e=>{let t=e.replace(/\\/+$/,\"\").lastIndexOf(\"/\");return t<0?\".\":e.slice(0,t)||\"/\"},M" +
  "n=(e,t=\"\")=>{let n=e.replace(/\\/+$/,\"\").split(\"/\").at(-1);return t!==\"\"&&n!==t&&n.endsWith(t)?n.slic" +
  "e(0,-t.length):n},_n=e=>/(?<=[^/])\\.[^./]*$/.exec(e)?.[0]??\"\";var P=class{registered=new Map;on(t,n," +
  "r=!1){return this.registered.set(t,[...this.registered.get(t)??[],{listener:n,once:r}]),this}once(t," +
  "n){return this.on(t,n,!0)}off(t,n){return this.registered.set(t,this.registered.get(t)?.filter(r=>r." +
  "listener!==n)??[]),this}removeListener(t,n){return this.off(t,n)}emit(t,...n){let r=this.registered." +
  "get(t)??[];for(let{listener:o,once:i}of r)i&&this.off(t,o),o.apply(this,n);return r.length>0}};var e" +
  "n=e=>({fd:e,isTTY:!1,write(t,...n){w(e,y(t,n[0]));let r=n.at(-1);return typeof r==\"function\"&&Pe(r)," +
  "!0},end(t){t!==void 0&&this.write(t)},on(){return this}}),Pn={fd:0,isTTY:!1,encoding:void 0,setEncod" +
  "ing(e){return this.encoding=e,this},resume(){return this},on(e,t){return e===\"data\"&&Promise.resolve" +
  "().then(()=>{let n=F(0,this.encoding);n.length>0&&t(n)}),(e===\"end\"||e===\"close\")&&Promise.resolve()" +
  ".then(()=>Promise.resolve().then(()=>t())),this},async*[Symbol.asyncIterator](){let e=this.encoding=" +
  "==void 0?\"\":F(0,this.encoding);for(e!==\"\"&&(yield e);;){let t=new p(65536),n=W(0,t);if(n===0)return;" +
  "yield new p(t.subarray(0,n))}}},Vn=()=>{},st,tn,at=1000000000n;function zn([e,t]=[0,0]){let n=Ye()-B" +
  "igInt(e)*at-BigInt(t);return[Number(n/at),Number(n%at)]}var rn=new P,nn=!1;function Wn(e){return e!=" +
  "=void 0&&(k.exitCode=e),nn||(nn=!0,rn.emit(\"exit\",k.exitCode??0)),C(k.exitCode??0)}var Yn={get argv(" +
  "){return st??=ie(),st},set argv(e){st=e},env:Object.fromEntries(bt().map(e=>[e.slice(0,e.indexOf(\"=\"" +
  ")),e.slice(e.indexOf(\"=\")+1)])),platform:\"wasi\",arch:\"wasm32\",version:\"v24.0.0\",versions:{node:\"24.0" +
  ".0\"},get pid(){return tn??=2+Math.floor(Math.random()*2**30),tn},exitCode:void 0,stdin:Pn,stdout:en(" +
  "1),stderr:en(2),cwd:()=>\"/\",exit:Wn,nextTick:Pe,hrtime:Object.assign(zn,{bigint:Ye}),uptime:()=>pe()" +
  "/1e3,memoryUsage:()=>({rss:0,heapTotal:0,heapUsed:0,external:0}),emitWarning:Vn},k=Object.setPrototy" +
  "peOf(Yn,rn);var ct={};Ae(ct,{createInterface:()=>Kn});function Kn(){let e=()=>{let i=F(0,\"utf8\").spl" +
  "it(/\\r?\\n/);return i.at(-1)===\"\"&&i.pop(),i},t={line:[],close:[]},n=!1,r=()=>{for(let o of t.close?." +
  "splice(0)??[])o()};return{on(o,i){return t[o]?.push(i),n||(n=!0,Promise.resolve().then(()=>{for(let " +
  "s of e())for(let a of t.line??[])a(s);r()})),this},close:r,async*[Symbol.asyncIterator](){yield*e()}" +
  "}}var ut=class extends P{writableEnded=!1;bytesWritten=0;fd;encoding;constructor(t,n){super();let{fl" +
  "ags:r=\"w\",encoding:o=\"utf8\",fd:i}=typeof n==\"string\"?{encoding:n}:n;this.fd=i??ye(t,r),this.encoding" +
  "=o,j(()=>{this.emit(\"open\",this.fd),this.emit(\"ready\")})}write(t,n,r){if(this.writableEnded)throw ne" +
  "w Error(\"write after end\");let o=typeof n==\"string\"?n:this.encoding;this.bytesWritten+=Ge(this.fd,y(" +
  "t,o));let i=typeof n==\"function\"?n:r;return i&&j(i),!0}end(...t){let[n,r]=t.filter(o=>typeof o!=\"fun" +
  "ction\");return n!==void 0&&this.write(n,r),this.writableEnded?this:(this.writableEnded=!0,be(this.fd" +
  "),j(()=>{t.find(o=>typeof o==\"function\")?.(),this.emit(\"finish\"),this.emit(\"close\")}),this)}close(t)" +
  "{this.end(t)}},on=(e,t={})=>new ut(e,t);var ke={...Ze,createWriteStream:on},Oe={getRandomValues:e=>(" +
  "se(new Uint8Array(e.buffer,e.byteOffset,e.byteLength)),e),randomBytes:e=>Oe.getRandomValues(new p(e)" +
  "),createHash:()=>{throw new Error(\"crypto.createHash is not available: import a package such as @nob" +
  "le/hashes.\")}},te=new Uint32Array(1024),we=te.length;Math.random=()=>(we===te.length&&(Oe.getRandomV" +
  "alues(te),we=0),(te[we++]*2**21+(te[we++]>>>11))/2**53);Qt();Mt();var cn={now:pe,get timeOrigin(){re" +
  "turn U()}},sn={fs:ke,\"fs/promises\":ke.promises,process:k,path:it,readline:ct,buffer:{Buffer:p},crypt" +
  "o:Oe,perf_hooks:{performance:cn},os:{EOL:`\n`,cpus:()=>[{}],platform:()=>\"wasi\",tmpdir:()=>\"/tmp\"},ut" +
  "il:{inspect:x,format:ue,TextEncoder:K,TextDecoder:H},timers:{setTimeout:Me,setInterval:_e,setImmedia" +
  "te:j,clearTimeout:_,clearInterval:_}};function lt(e){let t=sn[e.replace(/^node:/,\"\")];if(t)return t;" +
  "throw Object.assign(new Error(`Cannot find module '${e}': there is ${Object.keys(sn).join(\", \")}, an" +
  "d what is bundled.`),{code:\"MODULE_NOT_FOUND\"})}var Hn={console:Nt,process:k,require:lt,performance:" +
  "cn,crypto:Oe,Buffer:p,TextEncoder:K,TextDecoder:H,setTimeout:Me,setInterval:_e,setImmediate:j,clearT" +
  "imeout:_,clearInterval:_,clearImmediate:_,global:globalThis,module:{exports:{}},exports:{}};for(let[" +
  "e,t]of Object.entries(Hn))Object.defineProperty(globalThis,e,{value:t,writable:!0,configurable:!0});" +
  "var xe=new Map;function an(e){if(V===\"running\"&&k.emit(\"uncaughtException\",e))return;let t=e instanc" +
  "eof Error?J(e):`Uncaught ${x(e)}`;w(2,D(`${t}\n`)),k.exit(1)}function qn(e,t){let n=e.replace(/^node:" +
  "/,\"\");if(t!==void 0)return/^\\.{0,2}\\//.test(e)?rt(\"/\",ot(t),e):(lt(n),n);if(e.startsWith(\"/\")){let{c" +
  "alls:o}=N,i=ke.readFileSync(e,\"utf8\");return N.calls=o,i}let r=Object.keys(lt(n)).filter(o=>o!==\"def" +
  "ault\");return`const it = require(\"${n}\"); export default it; export const { ${r.join(\", \")} } = it;`" +
  "}var V=\"new\",ft=!1;function Jn(){let[,e=\"\",...t]=ie();if(V=e===\"--prepare\"?\"preparing\":\"running\",N.c" +
  "alls=0,V===\"running\"){let n=ke.readFileSync(e,\"utf8\");Se(n,e),/^(import|export)[ {]/m.test(n)||de()}" +
  "else t.length>0&&Se(t.map(n=>`import ${JSON.stringify(n)};`).join(\"\"),\"/prepare\")}function Gn(e,t,n)" +
  "{if(e!==void 0)return n?xe.delete(e):xe.set(e,t),1;try{if(V===\"new\")return Jn(),1;if(de())return 1;f" +
  "or(let[r,o]of xe)return xe.delete(r),k.emit(\"unhandledRejection\",o,r)||an(o),1;if(V===\"preparing\")re" +
  "turn(N.calls>0||Ve())&&C(1),V=\"new\",0;Ve()?ft=!1:ft?k.exit():(ft=!0,k.emit(\"beforeExit\",k.exitCode??" +
  "0))}catch(r){an(r)}return 1}dt(Gn,qn);})();";
