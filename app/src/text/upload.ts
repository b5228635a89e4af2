import { texts } from "./language.ts";

/** Warnings about the files of a new job. */
export const uploadWords = texts({
  en: {
    secrets: "This job may contain secrets.",
    secretsHint: "Anyone can read what you post. Remove them, or confirm that you mean to send them.",
    leaveOut: "Leave these files out",
    intended: "Send them on purpose",
    more: (count: number) => `and ${count} more`,
    "version history": "version history",
    "credentials folder": "credentials folder",
    "credentials file": "credentials file",
    "environment file": "environment file",
    "private key": "private key",
    keystore: "keystore",
    "command history": "command history",
    "AWS key": "AWS key",
    "access token": "access token",
    "API key": "API key",

    overwritten: (count: number, first: string) =>
      count === 1
        ? `${first} replaced an earlier file with the same name.`
        : `${first} and ${count - 1} more replaced earlier files with the same names.`,
    nameTaken: (count: number, first: string) =>
      `No files were added, because inputs need different names: ${first}${count === 1 ? "" : ` and ${count - 1} more`} would be there twice. Remove the earlier files, or add one folder that contains both sets.`,
    unreadable: "Some of the dropped files cannot be read, so none were added.",
  },
  ko: {
    secrets: "이 작업에 비밀 정보가 들어 있을 수 있습니다.",
    secretsHint: "올린 내용은 누구나 읽을 수 있습니다. 제거하거나, 의도적으로 보내는 것임을 확인하세요.",
    leaveOut: "이 파일 제외하기",
    intended: "의도적으로 보냅니다",
    more: (count: number) => `외 ${count}개`,
    "version history": "버전 관리 기록",
    "credentials folder": "인증 정보 폴더",
    "credentials file": "인증 정보 파일",
    "environment file": "환경 변수 파일",
    "private key": "개인 키",
    keystore: "키스토어",
    "command history": "명령어 기록",
    "AWS key": "AWS 키",
    "access token": "액세스 토큰",
    "API key": "API 키",

    overwritten: (count: number, first: string) =>
      `이름이 같은 기존 파일을 새 파일로 바꿨습니다: ${first}${count === 1 ? "" : ` 외 ${count - 1}개`}`,
    nameTaken: (count: number, first: string) =>
      `입력 파일의 이름이 겹쳐 아무것도 추가하지 않았습니다: ${first}${count === 1 ? "" : ` 외 ${count - 1}개`}. 기존 파일을 지우거나, 두 묶음이 모두 든 폴더 하나를 추가하세요.`,
    unreadable: "끌어다 놓은 파일 중 읽을 수 없는 것이 있어 아무것도 추가하지 않았습니다.",
  },
});
