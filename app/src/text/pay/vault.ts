import { texts } from "../language.ts";

/** The passphrase of this browser's payment channels and terminals. */
export const vaultWords = texts({
  en: {
    protect: "Protect your payment keys",
    protectLead:
      "This browser stores the keys that make payments and refunds. A passphrase encrypts them, and you type it whenever you open this page.",
    passphraseNote: "At least 8 characters. It cannot be recovered, so let your password manager save it.",
    waive: "Use no passphrase: anyone who has this device can then pay or refund",
    save: "Save",
    encrypting: "Encrypting …",
    locked: "The payment keys in this browser are locked.",
    unlockTitle: "Unlock your payment keys",
    forgotten: "Forgot the passphrase?",
    eraseNote:
      "You can start again by deleting this browser's payment channels and terminals, on all networks. Your wallet stays, and recovers a channel's balance under “Lost a phone?”. The hub still pays out a terminal's revenue, but you lose its sales list and the proof of what the hub owes you.",
    erase: "Delete them permanently",
  },
  ko: {
    protect: "결제 열쇠 보호",
    protectLead:
      "이 브라우저는 결제와 환불에 쓰는 열쇠를 보관합니다. 열쇠는 암호로 암호화되며, 이 페이지를 열 때마다 암호를 입력합니다.",
    passphraseNote: "8자 이상입니다. 되찾을 수 없으니 비밀번호 관리자에 저장하세요.",
    waive: "암호 없이 쓰기: 이 기기를 가진 사람은 누구나 결제하거나 환불할 수 있습니다",
    save: "저장",
    encrypting: "암호화하는 중 …",
    locked: "이 브라우저의 결제 열쇠가 잠겨 있습니다.",
    unlockTitle: "결제 열쇠 잠금 해제",
    forgotten: "암호를 잊었나요?",
    eraseNote:
      "모든 네트워크에서 이 브라우저의 페이머니와 계산대를 지우고 다시 시작할 수 있습니다. 지갑은 그대로이며, 페이머니 잔액은 ‘휴대폰을 잃어버렸나요?’에서 돌려받습니다. 계산대의 매출은 허브가 계속 정산하지만, 판매 내역과 허브가 아직 줄 돈의 증빙은 사라집니다.",
    erase: "영구 삭제",
  },
});
