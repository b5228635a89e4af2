/** The example that a new draft begins with. */
export const FLOWER = {
  name: "flower.js",
  content: `const n = Number(require("fs").readFileSync(0, "utf8"));
let petals = "";
for (let i = 1; i < 240; i++) petals += \`<circle cx="\${Math.cos(i * n) * i}" cy="\${Math.sin(i * n) * i}" r="\${2 + i / 22}"/>\`;
const color = \`hsl(\${n * 15} 55% 52%)\`;
console.log(\`<svg xmlns="http://www.w3.org/2000/svg" viewBox="-255 -255 510 510" fill="\${color}">\${petals}</svg>\`);`,
} as const;
