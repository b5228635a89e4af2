// What the app itself takes of ethers. An `import()` of the whole package would keep all of it in one file, for every page.
export {
  decryptKeystoreJsonSync,
  defaultPath,
  encryptKeystoreJson,
  encryptKeystoreJsonSync,
  HDNodeWallet,
  isAddress,
  isKeystoreJson,
  JsonRpcProvider,
  Mnemonic,
  Wallet,
} from "ethers";
