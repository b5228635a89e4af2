// Built from prelude/ by scripts/generate.ts. Do not edit.
export const preludeText =
  "\"use strict\";(()=>{var an=Object.defineProperty;var Oe=(e,t)=>{for(var n in t)an(e,n,{get:t[n],enume" +
  "rable:!0})};var cn=$,d={read:10,write:11,close:12,seek:13,setSize:14,readFolder:15,open:16,stat:17,m" +
  "akeFolder:18,removeFolder:19,unlink:20,rename:21,argumentSizes:22,arguments:23,variableSizes:24,vari" +
  "ables:25,random:26,poll:27,exit:28},B={calls:0};function f(e,...t){return e>=d.read&&B.calls++,cn(e," +
  "...t)}Reflect.deleteProperty(globalThis,\"$\");var ft=(e,t)=>{f(0,e,t)},Ae=(e,t)=>f(1,e,t),U=e=>f(2,e)" +
  ",S=e=>new Uint8Array(f(3,e)),Se=new ArrayBuffer(1024),b=new DataView(Se),g=U(Se);function N(e){retur" +
  "n e.length===0?\"\":f(4,U(e.buffer)+e.byteOffset,e.length)}var un={8:[\"EBADF\",\"bad file descriptor\"],2" +
  "0:[\"EEXIST\",\"file already exists\"],22:[\"EFBIG\",\"file too large\"],28:[\"EINVAL\",\"invalid argument\"],31" +
  ":[\"EISDIR\",\"illegal operation on a directory\"],33:[\"EMFILE\",\"too many open files\"],37:[\"ENAMETOOLONG" +
  "\",\"name too long\"],44:[\"ENOENT\",\"no such file or directory\"],51:[\"ENOSPC\",\"no space left on device\"]" +
  ",54:[\"ENOTDIR\",\"not a directory\"],55:[\"ENOTEMPTY\",\"directory not empty\"],69:[\"EROFS\",\"read-only file" +
  " system (write to /out or /tmp)\"]};function h(e,t,n){if(e===0)return;let[r,o]=un[e]??[\"EIO\",`error $" +
  "{e}`],i=n===void 0?\"\":` '${n}'`;throw Object.assign(new Error(`${r}: ${o}, ${t}${i}`),{code:r,errno:" +
  "e,syscall:t,path:n})}function lt(e){b.setUint32(0,U(e.buffer)+e.byteOffset,!0),b.setUint32(4,e.lengt" +
  "h,!0)}function W(e,t){return t.length===0?0:(lt(t),h(f(d.read,e,g,1,g+8),\"read\"),b.getUint32(8,!0))}" +
  "function w(e,t){t.length!==0&&(lt(t),h(f(d.write,e,g,1,g+8),\"write\"))}var T=3,te=new Map;function L(" +
  "e){let t=te.get(e);return t||(te.size>64&&te.clear(),t=S(e===\"\"?\".\":e),te.set(e,t)),[U(t.buffer),t.l" +
  "ength]}function De(e,{how:t,reads:n,writes:r,appends:o}){let i=(n?2:0)+(r?64:0);return h(f(d.open,T," +
  "1,...L(e),t,i,i,o?1:0,g),\"open\",e),b.getUint32(0,!0)}var Ee=e=>h(f(d.close,e),\"close\");function Ue(e" +
  ",t,n){return h(f(d.seek,e,t,n,g),\"seek\"),Number(b.getBigUint64(0,!0))}var dt=(e,t)=>h(f(d.setSize,e," +
  "t),\"ftruncate\");function re(e){return h(f(d.stat,T,1,...L(e),g),\"stat\",e),{size:Number(b.getBigUint6" +
  "4(32,!0)),isFolder:b.getUint8(16)===3}}var fn={how:2,reads:!0,writes:!1,appends:!1};function Te(e){l" +
  "et t=De(e,fn),n=new Uint8Array(65536),r=new DataView(n.buffer),o=U(n.buffer),i=[],s=0;try{for(;;){h(" +
  "f(d.readFolder,t,o,n.length,s,g),\"scandir\",e);let a=b.getUint32(0,!0),c=0;for(;c+24<=a;){let u=r.get" +
  "Uint32(c+16,!0),m=c+24+u;if(m>a)break;let l=N(n.subarray(c+24,m));s=Number(r.getBigUint64(c,!0)),l!=" +
  "=\".\"&&l!==\"..\"&&i.push({name:l,isFolder:r.getUint8(c+20)===3}),c=m}if(a<n.length)return i}}finally{E" +
  "e(t)}}var Le=e=>h(f(d.makeFolder,T,...L(e)),\"mkdir\",e),ve=e=>h(f(d.removeFolder,T,...L(e)),\"rmdir\",e" +
  "),je=e=>h(f(d.unlink,T,...L(e)),\"unlink\",e),mt=(e,t)=>h(f(d.rename,T,...L(e),T,...L(t)),\"rename\",e);" +
  "function pt(e,t){f(e,g,g+4);let[n,r]=[b.getUint32(0,!0),b.getUint32(4,!0)];if(n===0)return[];let o=n" +
  "ew Uint32Array(n),i=new Uint8Array(r),s=U(i.buffer);return f(t,U(o.buffer),s),Array.from(o,a=>N(i.su" +
  "barray(a-s,i.indexOf(0,a-s))))}var oe=()=>pt(d.argumentSizes,d.arguments),gt=()=>pt(d.variableSizes," +
  "d.variables),ne;function ie(e){if(e.length===0)return;if(ne===void 0){f(d.random,U(e.buffer)+e.byteO" +
  "ffset,e.length);return}let t=ne;ne=void 0,e.set(t.subarray(0,e.length)),ie(e.subarray(t.length))}fun" +
  "ction yt(){let e=new Uint8Array(8);return ie(e),ne=e,new DataView(e.buffer).getUint32(0)}function bt" +
  "(e){new Uint8Array(Se,0,48).fill(0),b.setUint32(16,1,!0),b.setBigUint64(24,BigInt(Math.ceil(e*1e6))," +
  "!0),f(d.poll,g,g+64,1,g+128)}function C(e){throw f(d.exit,e),new Error(\"exit\")}var Y=\"ABCDEFGHIJKLMN" +
  "OPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/\";function wt(e){let t=\"\";for(let n=0;n<e.length;n" +
  "+=3){let r=e.length-n,o=(e[n]??0)<<16|(e[n+1]??0)<<8|(e[n+2]??0);t+=Y[o>>18]+Y[o>>12&63],t+=r>1?Y[o>" +
  ">6&63]:\"=\",t+=r>2?Y[o&63]:\"=\"}return t}function xt(e){let t=[],n=0,r=0;for(let o of e.replaceAll(\"-\"" +
  ",\"+\").replaceAll(\"_\",\"/\")){let i=Y.indexOf(o);i<0||(n=(n<<6|i)&16777215,r+=6,!(r<8)&&(r-=8,t.push(n>" +
  ">r&255)))}return t}var Fe=e=>e.split(\"\").map(t=>t.charCodeAt(0)),Re=e=>Array.from(e,t=>String.fromCh" +
  "arCode(t)).join(\"\"),kt={from:Fe,to:Re},ln={utf8:{from:S,to:N},hex:{from:e=>(e.match(/../g)??[]).map(" +
  "t=>Number.parseInt(t,16)),to:e=>Array.from(e,t=>t.toString(16).padStart(2,\"0\")).join(\"\")},base64:{fr" +
  "om:xt,to:wt},base64url:{from:xt,to:e=>wt(e).replaceAll(\"+\",\"-\").replaceAll(\"/\",\"_\").replaceAll(\"=\",\"" +
  "\")},latin1:kt,binary:kt,ascii:{from:Fe,to:e=>Re(e.map(t=>t&127))},utf16le:{from:e=>new Uint8Array(Ui" +
  "nt16Array.from(Fe(e)).buffer),to:e=>Re(new Uint16Array(Uint8Array.from(e).buffer,0,e.length>>1))}};f" +
  "unction $t(e){let t=typeof e==\"string\"&&e!==\"\"?e:\"utf8\",n=ln[t.toLowerCase().replace(\"-\",\"\").replace" +
  "(\"ucs2\",\"utf16le\")];if(n===void 0)throw new TypeError(`Unknown encoding: ${t}`);return n}function y(" +
  "e,t){if(ArrayBuffer.isView(e))return new Uint8Array(e.buffer,e.byteOffset,e.byteLength);if(typeof e!" +
  "=\"string\")throw new TypeError(`The data must be a string or a typed array, not ${typeof e}.`);let n=" +
  "$t(t).from(e);return n instanceof Uint8Array?n:Uint8Array.from(n)}var p=class e extends Uint8Array{s" +
  "tatic from(t,n,r){return t instanceof ArrayBuffer?new e(t,n,r):new e(typeof t==\"string\"?y(t,n):Uint8" +
  "Array.from(t))}static alloc(t,n=0){if(typeof n==\"number\")return new e(t).fill(n);let r=y(n);return n" +
  "ew e(t).map((o,i)=>r[i%r.length]??0)}static concat(t,n=t.reduce((r,o)=>r+o.length,0)){let r=new e(n)" +
  ",o=0;for(let i of t)o<n&&r.set(i.subarray(0,n-o),o),o+=i.length;return r}static isBuffer(t){return t" +
  " instanceof e}static byteLength(t,n){return(typeof t==\"string\"?y(t,n):t).byteLength}slice(t,n){retur" +
  "n this.subarray(t,n)}indexOf(t,n){if(typeof t==\"number\")return super.indexOf(t,n);let r=y(t),o=super" +
  ".indexOf(r[0],n);for(;o>=0&&r.some((i,s)=>i!==this[o+s]);)o=super.indexOf(r[0],o+1);return o}include" +
  "s(t,n){return this.indexOf(t,n)>=0}toString(t,n,r){return $t(t).to(this.subarray(n,r))}toJSON(){retu" +
  "rn{type:\"Buffer\",data:[...this]}}};for(let e of\"Int8 UInt8 Int16 UInt16 Int32 UInt32 BigInt64 BigUIn" +
  "t64 Float Double\".split(\" \")){let t=e.replace(\"UInt\",\"Uint\").replace(\"Float\",\"Float32\").replace(\"Dou" +
  "ble\",\"Float64\"),n=Number(t.replace(/\\D/g,\"\"))/8,r=(o,{buffer:i,byteOffset:s,length:a},...c)=>Reflect" +
  ".get(DataView.prototype,o+t).apply(new DataView(i,s,a),c);for(let o of n===1?[\"\"]:[\"LE\",\"BE\"])Object" +
  ".assign(p.prototype,{[`read${e}${o}`](i=0){return r(\"get\",this,i,o===\"LE\")},[`write${e}${o}`](i,s=0)" +
  "{return r(\"set\",this,s,i,o===\"LE\"),s+n}})}var K=class{encoding=\"utf-8\";encode(t=\"\"){return S(String(" +
  "t))}},H=class{encoding=\"utf-8\";constructor(t=\"utf-8\"){if(!/^utf-?8$/i.test(t))throw new RangeError(`" +
  "The encoding ${t} is not supported: only utf-8 is.`)}decode(t=new ArrayBuffer(0)){return t instanceo" +
  "f ArrayBuffer?N(new Uint8Array(t)):N(new Uint8Array(t.buffer,t.byteOffset,t.byteLength))}};var se={t" +
  "ickNanoseconds:{interpreted:125,compiled:10},startSeconds:31104e3,mostReads:1e6};var Ie=\"A Python sc" +
  "ript can also run in a pool with --native (native=True).\",ae={date:{code:77001,cause:\"The task uses " +
  "today's date, which the sandbox does not know.\",remedy:`Pass the date as an argument or input, and l" +
  "eave it out of printed messages. ${Ie}`},timeLimit:{code:77002,cause:\"The task depends on a time lim" +
  "it, but the sandbox's clock does not measure computing time.\",remedy:`Remove the timeout, or limit t" +
  "he work by a count instead. ${Ie}`},overflow:{code:77003,cause:\"A 32-bit integer overflowed in numpy" +
  ". In the sandbox, np.intp and np.long have 32 bits, like np.int32.\",remedy:`Convert the array with ." +
  "astype(np.int64), or use np.uint32 if it is meant to wrap around. ${Ie}`},randomCount:{code:77004,ca" +
  "use:\"np.random drew a count that does not fit the sandbox's 32 bits.\",remedy:\"Use np.random.default_" +
  "rng(), which draws counts of 64 bits.\"},locale:{code:77005,cause:\"The task formats or compares text " +
  "with locale data that the sandbox does not have.\",remedy:\"Use the locale en-US without options, comp" +
  "are strings with < and >, or format the values after the job.\"}};var Ot=e=>`${ae[e].cause} ${ae[e].r" +
  "emedy}`;function q(e,t,[n,r],o){if(t.length===0)return`${e}${n}${r}`;let i=t.join(\", \");return i.len" +
  "gth+o+e.length+13<=80&&!i.includes(`\n`)?`${e}${n} ${i} ${r}`:Be(e,t,`${n}${r}`)}var Be=(e,t,[n,r])=>" +
  "`${e}${n}\n  ${t.join(`,\n`).replaceAll(`\n`,`\n  `)}\n${r}`;function At(e,t,n,r){if(e.length<=6)return;l" +
  "et o=e.reduce((m,{length:l})=>m+l+2,0),i=Math.max(...e.map(({length:m})=>m))+2;if(3*i+n>=80||o/i<=5&" +
  "&i>8)return;let s=Math.max(i-3-Math.sqrt(i-o/(e.length+Number(r))),1),a=Math.round(Math.sqrt(2.5*s*e" +
  ".length)/s),c=Math.min(a,Math.floor((80-n)/i),12);if(c<=1)return;let u=Array.from({length:c},(m,l)=>" +
  "Math.max(...e.filter((O,A)=>A%c===l).map(({length:O})=>O)));return Array.from({length:Math.ceil(e.le" +
  "ngth/c)},(m,l)=>e.slice(l*c,(l+1)*c).map((A,I)=>{let z=u[I];return t?`${A.padStart(z)}, `:`${A}, `.p" +
  "adEnd(z+2)}).join(\"\").trimEnd().slice(0,-1))}function St(e){let[t=[],...n]=e,r=t.map((s,a)=>e.reduce" +
  "((c,u)=>Math.max(c,u[a]?.length??0),0)),o=([s,a,c])=>`${s}${r.map(u=>\"\\u2500\".repeat(u+2)).join(a)}$" +
  "{c}`,i=s=>`\\u2502 ${r.map((a,c)=>(s[c]??\"\").padEnd(a)).join(\" \\u2502 \")} \\u2502`;return[o(\"\\u250C\\u2" +
  "52C\\u2510\"),i(t),o(\"\\u251C\\u253C\\u2524\"),...n.map(i),o(\"\\u2514\\u2534\\u2518\")].join(`\n`)}var dn=2,Dt=" +
  "100,mn=e=>{let t=Object.getPrototypeOf(e);return t===null||t===Object.prototype},Et=e=>e.includes(\"'" +
  "\")&&!e.includes('\"')?JSON.stringify(e):`'${JSON.stringify(e).slice(1,-1).replaceAll('\\\\\"','\"').repla" +
  "ceAll(\"'\",\"\\\\'\")}'`;function x(e,t=dn,n=[]){if(typeof e==\"string\")return Et(e);if(typeof e==\"bigint\"" +
  ")return`${e}n`;if(Object.is(e,-0))return\"-0\";if(typeof e==\"function\")return`[${pn(e)?\"class\":\"Functi" +
  "on\"}: ${e.name||\"(anonymous)\"}]`;if(typeof e!=\"object\"||e===null)return String(e);if(n.includes(e))r" +
  "eturn\"[Circular]\";if(e instanceof Error)return J(e);if(e instanceof Date)return Number.isNaN(e.getTi" +
  "me())?\"Invalid Date\":e.toISOString();if(e instanceof RegExp)return String(e);if(e instanceof p){let " +
  "u=e.length>50?` ... ${e.length-50} more bytes`:\"\";return`<Buffer ${e.toString(\"hex\").slice(0,100).ma" +
  "tch(/../g)?.join(\" \")??\"\"}${u}>`}if(e instanceof Promise)return\"Promise { ... }\";let r=u=>x(u,t-1,[." +
  "..n,e]),o=e,i=e.constructor?.name??\"\",s=Array.isArray(e)||ArrayBuffer.isView(e)&&!(e instanceof Data" +
  "View);if(t<0&&(s?o.length:Object.keys(e).length)>0)return s?\"[Array]\":`[${i||\"Object\"}]`;let a=2*n.l" +
  "ength;if(s){let u=Array.from({length:Math.min(o.length,Dt)},($e,sn)=>o[sn]),m=u.map(r),l=o.length-Dt" +
  ",O=l>0?[`... ${l} more item${l>1?\"s\":\"\"}`]:[],A=Array.isArray(e)?\"\":`${i}(${o.length}) `,I=u.every($" +
  "e=>typeof $e==\"number\"||typeof $e==\"bigint\"),z=At(m,I,a,l>0);return z?Be(A,[...z,...O],\"[]\"):q(A,[.." +
  ".m,...O],\"[]\",a)}if(e instanceof Map){let u=[...e].map(([m,l])=>`${r(m)} => ${r(l)}`);return q(`Map(" +
  "${e.size}) `,u,\"{}\",a)}if(e instanceof Set)return q(`Set(${e.size}) `,[...e].map(r),\"{}\",a);let c=Ob" +
  "ject.entries(e).map(([u,m])=>`${/^[a-z_]\\w*$/i.test(u)?u:Et(u)}: ${r(m)}`);return q(mn(e)?\"\":`${i} `" +
  ",c,\"{}\",a)}var pn=e=>String(e).startsWith(\"class\");function J(e){let t=`${e.name}: ${e.message}`,r=(" +
  "e.stack??\"\").split(`\n`).filter(i=>i!==\"\"&&!/\\(\\$:|\\(native\\)/.test(i)).join(`\n`),o=r.startsWith(t)?r" +
  ":[t,r].filter(i=>i!==\"\").join(`\n`);return e.cause===void 0?o:`${o}\n  [cause]: ${x(e.cause)}`}functio" +
  "n ce(...e){let t=[...e],n=[];if(typeof t[0]==\"string\"&&t.length>1){let r=t.shift();n.push(r.replace(" +
  "/%[sdifjoOc%]/g,o=>{if(o===\"%%\")return\"%\";if(t.length===0)return o;let i=t.shift();return o===\"%s\"?t" +
  "ypeof i==\"string\"?i:x(i,0):o===\"%d\"||o===\"%f\"?String(Number(i)):o===\"%i\"?String(Math.trunc(Number(i)" +
  ")):o===\"%j\"?JSON.stringify(i)??\"undefined\":o===\"%c\"?\"\":x(i,4)}))}for(let r of t)n.push(typeof r==\"st" +
  "ring\"?r:x(r));return n.join(\" \")}function D(e){return w(2,S(`\n${J(new Error(Ot(e)))}\n`)),C(ae[e].cod" +
  "e)}var G=new Map,ue=0,M=0;function Ne(e,t,n,r){let o=Math.max(0,Number(t)||0);return ue++,G.set(ue,{" +
  "id:ue,due:M+o,every:n?Math.max(1,o):void 0,run:()=>e(...r)}),ue}var Ce=(e,t,...n)=>Ne(e,t,!1,n),Me=(" +
  "e,t,...n)=>Ne(e,t,!0,n),v=(e,...t)=>Ne(e,0,!1,t),_=e=>{G.delete(e)},Ut=()=>M,fe=[];function _e(e,..." +
  "t){fe.push(()=>e(...t))}function le(){let e=fe.length>0;for(;fe.length>0;)fe.shift()?.();return e}fu" +
  "nction Pe(){let e;for(let t of G.values())(!e||t.due<e.due)&&(e=t);return e?(e.due>M&&(bt(e.due-M),M" +
  "=e.due),G.delete(e.id),e.every!==void 0&&G.set(e.id,{...e,due:M+e.every}),e.run(),le(),!0):!1}var vt" +
  "=Date.now(),Ve,[ze,Tt,Lt]=[0,0,0];function de(){let e=Ut();return e!==Lt&&([Tt,Lt]=[ze,e]),++ze-Tt>s" +
  "e.mostReads&&D(\"timeLimit\"),e+ze*se.tickNanoseconds.compiled/1e6}function j(){if(Ve===void 0){let e=" +
  "yt();Ve=e%se.startSeconds*1e3+1+e%499}return vt+Ve}var me=()=>de()+j()%1e8/1e7,We=()=>BigInt(j()-vt)" +
  "*1000000n+BigInt(Math.round(de()*1e6));var Q=\"\",jt=e=>(...t)=>{let n=ce(...t);w(e,S(`${Q===\"\"?n:n.re" +
  "place(/^/gm,Q)}\n`))},[F,pe]=[jt(1),jt(2)],Ft=()=>{},X=e=>typeof e==\"object\"&&e!==null;function gn(e," +
  "t){if(!X(e)||e instanceof Map||e instanceof Set){F(e);return}let n=Object.values(e),r=t??[...new Set" +
  "(n.filter(X).flatMap(Object.keys))],o=Object.entries(e).map(([i,s])=>[i,...r.map(a=>X(s)&&a in s?x(s" +
  "[a],0):\"\"),X(s)?\"\":x(s)]);F(St([[\"(index)\",...r,...n.every(X)?[]:[\"Values\"]],...o]))}var Rt={log:F,i" +
  "nfo:F,debug:F,table:gn,dir:(e,{depth:t}={})=>F(x(e,t===null?Number.POSITIVE_INFINITY:t)),error:pe,wa" +
  "rn:pe,trace:pe,assert:(e,...t)=>{e||pe(\"Assertion failed\",...t)},time:Ft,timeEnd:Ft,group:(...e)=>{e" +
  ".length>0&&F(...e),Q+=\"  \"},groupEnd:()=>{Q=Q.slice(2)}};var Ye=864e5,yn=400,bn=/^(get(UTC)?(FullYea" +
  "r|Year|Month|Date|Day)|to(ISO|UTC|GMT|Date)?String)$/,Ke=new Set,hn=e=>Ke.has(e%Ye)&&Math.abs(e-j())" +
  "<yn*Ye;function wn(){for(let e of Object.getOwnPropertyNames(Date.prototype).filter(t=>bn.test(t))){" +
  "let t=Reflect.get(Date.prototype,e);Reflect.set(Date.prototype,e,function(){return hn(this.getTime()" +
  ")?D(\"date\"):t.call(this)})}}function It(){Ke.size===0&&wn();let e=j()+Math.floor(de());return Ke.add" +
  "(e%Ye),e}function Bt(){Date.now=It,globalThis.Date=new Proxy(Date,{apply:()=>D(\"date\"),construct:(e," +
  "t,n)=>Reflect.construct(e,t.length>0?t:[It()],n)}),Date.prototype.constructor=Date}var Xe={};Oe(Xe,{" +
  "appendFileSync:()=>_t,closeSync:()=>ye,existsSync:()=>Je,mkdirSync:()=>zt,openSync:()=>ge,promises:(" +
  ")=>Dn,readFileSync:()=>R,readSync:()=>On,readdirSync:()=>Vt,renameSync:()=>Yt,rmSync:()=>Ge,rmdirSyn" +
  "c:()=>An,statSync:()=>Pt,truncateSync:()=>Sn,unlinkSync:()=>Wt,writeFileSync:()=>Mt,writeSync:()=>qe" +
  "});var Z=1,xn=4,Nt=8,Ct={r:{how:0,reads:!0,writes:!1,appends:!1},\"r+\":{how:0,reads:!0,writes:!0,appe" +
  "nds:!1},w:{how:Z|Nt,reads:!1,writes:!0,appends:!1},wx:{how:Z|xn,reads:!1,writes:!0,appends:!1},\"w+\":" +
  "{how:Z|Nt,reads:!0,writes:!0,appends:!1},a:{how:Z,reads:!1,writes:!0,appends:!0},\"a+\":{how:Z,reads:!" +
  "0,writes:!0,appends:!0}},kn={\"/dev/stdin\":0,\"/dev/stdout\":1,\"/dev/stderr\":2},He=e=>typeof e==\"string" +
  "\"?e:e?.encoding,E=e=>String(e).startsWith(\"file://\")?decodeURIComponent(String(e).slice(7)):String(e" +
  ");function ge(e,t=\"r\"){let n=E(e),r=kn[n];if(r!==void 0)return r;let o=Ct[t];if(!o)throw new TypeErr" +
  "or(`The flag ${t} is not known: use ${Object.keys(Ct).join(\", \")}.`);return De(n,o)}function ye(e){e" +
  ">2&&Ee(e)}function be(e,t,n){if(typeof e==\"number\")return n(e);let r=ge(e,t);try{return n(r)}finally" +
  "{ye(r)}}function $n(e){let t=[];for(let n=65536;;n=Math.min(2*n,2**24)){let r=new Uint8Array(n),o=W(" +
  "e,r);if(o===0)return p.concat(t);t.push(r.subarray(0,o))}}function R(e,t){let n=be(e,\"r\",$n),r=He(t)" +
  ";return r===void 0?n:n.toString(r)}function Mt(e,t,n){let r=(typeof n==\"object\"?n.flag:void 0)??\"w\";" +
  "be(e,r,o=>w(o,y(t,He(n))))}function _t(e,t,n){be(e,\"a\",r=>w(r,y(t,He(n))))}function On(e,t,n=0,r=t.b" +
  "yteLength-n,o){return typeof o==\"number\"&&Ue(e,o,0),W(e,y(t).subarray(n,n+r))}function qe(e,t,n,r,o)" +
  "{let i=typeof t==\"string\"?n:o;typeof i==\"number\"&&Ue(e,i,0);let s=y(t),a=typeof t==\"string\"?0:n??0,c" +
  "=s.subarray(a,typeof t==\"string\"||r===void 0?void 0:a+r);return w(e,c),c.length}function Je(e){try{r" +
  "eturn re(E(e)),!0}catch{return!1}}function Pt(e){let{size:t,isFolder:n}=re(E(e));return{size:t,isDir" +
  "ectory:()=>n,isFile:()=>!n,isSymbolicLink:()=>!1}}function Vt(e,t){let n=Te(E(e));return t?.withFile" +
  "Types?n.map(({name:r,isFolder:o})=>({name:r,isDirectory:()=>o,isFile:()=>!o})):n.map(({name:r})=>r)." +
  "sort()}function zt(e,t){let n=E(e);if(typeof t!=\"object\"||!t.recursive){Le(n);return}let r=n.split(\"" +
  "/\");for(let o=1;o<=r.length;o++){let i=r.slice(0,o).join(\"/\");i!==\"\"&&!Je(i)&&Le(i)}}function Ge(e,t" +
  "){let n=E(e);if(!(t?.force&&!Je(n))){if(!re(n).isFolder){je(n);return}if(t?.recursive)for(let r of T" +
  "e(n))Ge(`${n}/${r.name}`,t);ve(n)}}var Wt=e=>je(E(e)),An=e=>ve(E(e)),Yt=(e,t)=>mt(E(e),E(t)),Sn=(e,t" +
  "=0)=>be(e,\"r+\",n=>dt(n,t)),Dn=Object.fromEntries(Object.entries({readFile:R,writeFile:Mt,appendFile:" +
  "_t,stat:Pt,readdir:Vt,mkdir:zt,rm:Ge,unlink:Wt,rename:Yt}).map(([e,t])=>[e,async(...n)=>t(...n)]));v" +
  "ar Ze=e=>e===void 0||e===\"en\"||e===\"en-US\",Qe=(e,t,n)=>Object.defineProperty(e,t,{value:n,writable:!" +
  "0,configurable:!0});function En(e,t={}){let{minimumFractionDigits:n=0,maximumFractionDigits:r=Math.m" +
  "ax(n,3),...o}=t;(!Ze(e)||Object.keys(o).length>0)&&D(\"locale\");let[,i,s,a=\"\",c=\"0\"]=/^(-?)(\\d+)(?:\\." +
  "(\\d+))?(?:e(.+))?$/.exec(`${this}`)??[];if(s===void 0)return`${this}`.replace(\"Infinity\",\"\\u221E\");l" +
  "et u=Number(c)-a.length+r,[m,l]=[BigInt(s+a),10n**BigInt(Math.abs(u))],O=`${u<0?(m+l/2n)/l:m*l}`.pad" +
  "Start(r+1,\"0\"),A=O.length-r,I=O.slice(A).replace(/0+$/,\"\").padEnd(n,\"0\");return`${i}${O.slice(0,A).r" +
  "eplace(/\\B(?=(\\d{3})+$)/g,\",\")}${I&&`.${I}`}`}var Un=`\t\n\\r _-,;:!?.'\"()[]{}@*/\\\\&#%\\`^+<=>|~$0123456" +
  "789abcdefghijklmnopqrstuvwxyz`,Tn=\"\\u0301\\u0300\\u0306\\u0302\\u030C\\u030A\\u0308\\u0303\\u0327\";function " +
  "Kt(e){let[t,n,r]=[\"\",\"\",\"\"];for(let o of e.normalize(\"NFD\")){let i=o.toLowerCase(),[s,a]=[Un.indexOf" +
  "(i),Tn.indexOf(o)];s<0&&a<0&&D(\"locale\"),n+=String.fromCharCode(a+2),!(a>=0)&&(t+=s<0?i:String.fromC" +
  "harCode(s+1),r+=i===o?\"a\":\"b\")}return`${t}\\0${n}\\0${r}`}function Ln(e,t,n){(!Ze(t)||n!==void 0)&&D(\"" +
  "locale\");let[r,o]=[Kt(`${this}`),Kt(`${e}`)];return r<o?-1:+(r>o)}var Ht=e=>`${e.getMonth()+1}/${e.g" +
  "etDate()}/${e.getFullYear()}`;function qt(e){let[t=\"\",n,r]=e.toTimeString().split(/[: ]/);return`${N" +
  "umber(t)%12||12}:${n}:${r} ${Number(t)<12?\"AM\":\"PM\"}`}var vn={toLocaleString:e=>`${Ht(e)}, ${qt(e)}`" +
  ",toLocaleDateString:Ht,toLocaleTimeString:qt};function Jt(){for(let{prototype:e}of[Number,BigInt])Qe" +
  "(e,\"toLocaleString\",En);Qe(String.prototype,\"localeCompare\",Ln);for(let[e,t]of Object.entries(vn))Qe" +
  "(Date.prototype,e,function(n,r){return(!Ze(n)||r!==void 0)&&D(\"locale\"),Number.isNaN(this.getTime())" +
  "?\"Invalid Date\":t(this)})}var rt={};Oe(rt,{basename:()=>Rn,dirname:()=>nt,extname:()=>In,isAbsolute:" +
  "()=>Gt,join:()=>Fn,normalize:()=>et,resolve:()=>tt,sep:()=>jn});var jn=\"/\";function et(e){let t=[];f" +
  "or(let r of e.split(\"/\"))r===\"\"||r===\".\"||(r!==\"..\"||t.length===0||t.at(-1)===\"..\"?(r!==\"..\"||!e.sta" +
  "rtsWith(\"/\"))&&t.push(r):t.pop());let n=t.join(\"/\");return e.startsWith(\"/\")?`/${n}`:n||\".\"}var Fn=(" +
  "...e)=>et(e.filter(t=>t!==\"\").join(\"/\")),Gt=e=>e.startsWith(\"/\"),tt=(...e)=>et(`/${e.slice(Math.max(" +
  "0,e.findLastIndex(Gt))).join(\"/\")}`),nt=e=>{let t=e.replace(/\\/+$/,\"\").lastIndexOf(\"/\");return t<0?\"" +
  ".\":e.slice(0,t)||\"/\"},Rn=(e,t=\"\")=>{let n=e.replace(/\\/+$/,\"\").split(\"/\").at(-1);return t!==\"\"&&n!==" +
  "t&&n.endsWith(t)?n.slice(0,-t.length):n},In=e=>/(?<=[^/])\\.[^./]*$/.exec(e)?.[0]??\"\";var P=class{reg" +
  "istered=new Map;on(t,n,r=!1){return this.registered.set(t,[...this.registered.get(t)??[],{listener:n" +
  ",once:r}]),this}once(t,n){return this.on(t,n,!0)}off(t,n){return this.registered.set(t,this.register" +
  "ed.get(t)?.filter(r=>r.listener!==n)??[]),this}removeListener(t,n){return this.off(t,n)}emit(t,...n)" +
  "{let r=this.registered.get(t)??[];for(let{listener:o,once:i}of r)i&&this.off(t,o),o.apply(this,n);re" +
  "turn r.length>0}};var Xt=e=>({fd:e,isTTY:!1,write(t,...n){w(e,y(t,n[0]));let r=n.at(-1);return typeo" +
  "f r==\"function\"&&_e(r),!0},end(t){t!==void 0&&this.write(t)},on(){return this}}),Bn={fd:0,isTTY:!1,e" +
  "ncoding:void 0,setEncoding(e){return this.encoding=e,this},resume(){return this},on(e,t){return e===" +
  "\"data\"&&Promise.resolve().then(()=>{let n=R(0,this.encoding);n.length>0&&t(n)}),(e===\"end\"||e===\"clo" +
  "se\")&&Promise.resolve().then(()=>Promise.resolve().then(()=>t())),this},async*[Symbol.asyncIterator]" +
  "(){let e=this.encoding===void 0?\"\":R(0,this.encoding);for(e!==\"\"&&(yield e);;){let t=new p(65536),n=" +
  "W(0,t);if(n===0)return;yield new p(t.subarray(0,n))}}},Nn=()=>{},ot,Qt,it=1000000000n;function Cn([e" +
  ",t]=[0,0]){let n=We()-BigInt(e)*it-BigInt(t);return[Number(n/it),Number(n%it)]}var en=new P,Zt=!1;fu" +
  "nction Mn(e){return e!==void 0&&(k.exitCode=e),Zt||(Zt=!0,en.emit(\"exit\",k.exitCode??0)),C(k.exitCod" +
  "e??0)}var _n={get argv(){return ot??=oe(),ot},set argv(e){ot=e},env:Object.fromEntries(gt().map(e=>[" +
  "e.slice(0,e.indexOf(\"=\")),e.slice(e.indexOf(\"=\")+1)])),platform:\"wasi\",arch:\"wasm32\",version:\"v24.0." +
  "0\",versions:{node:\"24.0.0\"},get pid(){return Qt??=2+Math.floor(Math.random()*2**30),Qt},exitCode:voi" +
  "d 0,stdin:Bn,stdout:Xt(1),stderr:Xt(2),cwd:()=>\"/\",exit:Mn,nextTick:_e,hrtime:Object.assign(Cn,{bigi" +
  "nt:We}),uptime:()=>me()/1e3,memoryUsage:()=>({rss:0,heapTotal:0,heapUsed:0,external:0}),emitWarning:" +
  "Nn},k=Object.setPrototypeOf(_n,en);var st={};Oe(st,{createInterface:()=>Pn});function Pn(){let e=()=" +
  ">{let i=R(0,\"utf8\").split(/\\r?\\n/);return i.at(-1)===\"\"&&i.pop(),i},t={line:[],close:[]},n=!1,r=()=>" +
  "{for(let o of t.close?.splice(0)??[])o()};return{on(o,i){return t[o]?.push(i),n||(n=!0,Promise.resol" +
  "ve().then(()=>{for(let s of e())for(let a of t.line??[])a(s);r()})),this},close:r,async*[Symbol.asyn" +
  "cIterator](){yield*e()}}}var at=class extends P{writableEnded=!1;bytesWritten=0;fd;encoding;construc" +
  "tor(t,n){super();let{flags:r=\"w\",encoding:o=\"utf8\",fd:i}=typeof n==\"string\"?{encoding:n}:n;this.fd=i" +
  "??ge(t,r),this.encoding=o,v(()=>{this.emit(\"open\",this.fd),this.emit(\"ready\")})}write(t,n,r){if(this" +
  ".writableEnded)throw new Error(\"write after end\");let o=typeof n==\"string\"?n:this.encoding;this.byte" +
  "sWritten+=qe(this.fd,y(t,o));let i=typeof n==\"function\"?n:r;return i&&v(i),!0}end(...t){let[n,r]=t.f" +
  "ilter(o=>typeof o!=\"function\");return n!==void 0&&this.write(n,r),this.writableEnded?this:(this.writ" +
  "ableEnded=!0,ye(this.fd),v(()=>{t.find(o=>typeof o==\"function\")?.(),this.emit(\"finish\"),this.emit(\"c" +
  "lose\")}),this)}close(t){this.end(t)}},tn=(e,t={})=>new at(e,t);var xe={...Xe,createWriteStream:tn},k" +
  "e={getRandomValues:e=>(ie(new Uint8Array(e.buffer,e.byteOffset,e.byteLength)),e),randomBytes:e=>ke.g" +
  "etRandomValues(new p(e)),createHash:()=>{throw new Error(\"crypto.createHash is not available: import" +
  " a package such as @noble/hashes.\")}},ee=new Uint32Array(1024),he=ee.length;Math.random=()=>(he===ee" +
  ".length&&(ke.getRandomValues(ee),he=0),(ee[he++]*2**21+(ee[he++]>>>11))/2**53);Jt();Bt();var on={now" +
  ":me,get timeOrigin(){return j()}},nn={fs:xe,\"fs/promises\":xe.promises,process:k,path:rt,readline:st," +
  "buffer:{Buffer:p},crypto:ke,perf_hooks:{performance:on},os:{EOL:`\n`,cpus:()=>[{}],platform:()=>\"wasi" +
  "\",tmpdir:()=>\"/tmp\"},util:{inspect:x,format:ce,TextEncoder:K,TextDecoder:H},timers:{setTimeout:Ce,se" +
  "tInterval:Me,setImmediate:v,clearTimeout:_,clearInterval:_}};function ut(e){let t=nn[e.replace(/^nod" +
  "e:/,\"\")];if(t)return t;throw Object.assign(new Error(`Cannot find module '${e}': there is ${Object.k" +
  "eys(nn).join(\", \")}, and what is bundled.`),{code:\"MODULE_NOT_FOUND\"})}var Vn={console:Rt,process:k," +
  "require:ut,performance:on,crypto:ke,Buffer:p,TextEncoder:K,TextDecoder:H,setTimeout:Ce,setInterval:M" +
  "e,setImmediate:v,clearTimeout:_,clearInterval:_,clearImmediate:_,global:globalThis,module:{exports:{" +
  "}},exports:{}};for(let[e,t]of Object.entries(Vn))Object.defineProperty(globalThis,e,{value:t,writabl" +
  "e:!0,configurable:!0});var we=new Map;function rn(e){if(V===\"running\"&&k.emit(\"uncaughtException\",e)" +
  ")return;let t=e instanceof Error?J(e):`Uncaught ${x(e)}`;w(2,S(`${t}\n`)),k.exit(1)}function zn(e,t){" +
  "let n=e.replace(/^node:/,\"\");if(t!==void 0)return/^\\.{0,2}\\//.test(e)?tt(\"/\",nt(t),e):(ut(n),n);if(e" +
  ".startsWith(\"/\")){let{calls:o}=B,i=xe.readFileSync(e,\"utf8\");return B.calls=o,i}let r=Object.keys(ut" +
  "(n)).filter(o=>o!==\"default\");return`const it = require(\"${n}\"); export default it; export const { $" +
  "{r.join(\", \")} } = it;`}var V=\"new\",ct=!1;function Wn(){let[,e=\"\",...t]=oe();if(V=e===\"--prepare\"?\"p" +
  "reparing\":\"running\",B.calls=0,V===\"running\"){let n=xe.readFileSync(e,\"utf8\");Ae(n,e),/^(import|expor" +
  "t)[ {]/m.test(n)||le()}else t.length>0&&Ae(t.map(n=>`import ${JSON.stringify(n)};`).join(\"\"),\"/prepa" +
  "re\")}function Yn(e,t,n){if(e!==void 0)return n?we.delete(e):we.set(e,t),1;try{if(V===\"new\")return Wn" +
  "(),1;if(le())return 1;for(let[r,o]of we)return we.delete(r),k.emit(\"unhandledRejection\",o,r)||rn(o)," +
  "1;if(V===\"preparing\")return(B.calls>0||Pe())&&C(1),V=\"new\",0;Pe()?ct=!1:ct?k.exit():(ct=!0,k.emit(\"b" +
  "eforeExit\",k.exitCode??0))}catch(r){rn(r)}return 1}ft(Yn,zn);})();";
