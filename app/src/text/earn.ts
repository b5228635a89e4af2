import { texts } from "./language.ts";

/** The page on which people begin to earn. */
export const earnWords = texts({
  en: {
    title: "Earn with idle computers",
    lead: "Your computer runs tasks that others pay for, and is paid for exactly what it computes.",
    phoneLead:
      "The worker program runs on a computer, so open this page there. A phone can help a worker, or check results.",
    joined: "View this device's work",
    "win-x64": "Windows",
    "darwin-arm64": "Mac (M1 or newer)",
    "linux-x64": "Linux (x64)",

    joinTitle: "Start without tokens",
    joinText:
      "Work for a coordinator, which provides the stake and keeps a share of the pay. You need no wallet, and can switch off at any time.",
    coordinator: "Coordinator",
    commandTitle: "On a computer",
    commandText:
      "One command makes a key, and computes whenever the computer is idle. Without a terminal, double-click the download and paste the command into its page.",
    browserTitle: "In this browser",
    browserText: "Nothing to install. It computes while the page is visible and the device is charging.",
    joinHere: "Start earning",
    earnings: "View earnings",
    stakedTitle: "Or work with your own stake",
    stepsTitle: "Get started on a computer",
    getTitle: "Download the program",
    download: (system: string) => `Download for ${system}`,
    otherSystems: "Other systems:",
    digest: "Advanced: verify the file",
    forHost: "For this site's operator: the command",
    plain:
      "This download is not encrypted. If your browser blocks it, choose “Keep”, but only on a network that you trust.",
    noFiles: "No downloads are available here yet.",
    noFile: (system: string) => `No download for ${system} is available here yet.`,
    orSource: "You can also start now from the source code, as described below the steps.",
    makeThem:
      "The person who started this network can build the files with one command in the CONUN folder. It takes a few minutes; then reload this page.",
    askForThem:
      "Ask this site's operator for it. They can build the files with one command and publish them as described in docs/start/install.md.",
    unread: "The list of downloads could not be loaded. Look for your system's file at",
    openTitle: "Unpack and open it",
    window: "Leave the terminal window open while you use the page. You do not need to type in it.",
    "open win-x64": (name: string) =>
      `Right-click the file and choose “Extract All”. In the new folder double-click “${name}”. A black window opens, and then a page in your browser.`,
    "open darwin-arm64": (name: string) =>
      `Double-click the file to unpack it. In the new folder double-click “${name}”. A terminal window opens, and then a page in your browser.`,
    "open linux-x64": (name: string) =>
      `Right-click the file and choose “Extract”. In the new folder right-click “${name}” and choose “Run as a Program”. A terminal window opens, and then a page in your browser.`,
    "warning win-x64":
      "The program is not signed, so Windows shows a warning. At “Windows protected your PC”, choose “More info”, then “Run anyway”. At “The publisher could not be verified”, choose “Run”. Do this only if you trust this site's operator. The program does not start if Smart App Control is on.",
    "warning darwin-arm64":
      "Apple has not checked the program, so macOS blocks it the first time. Choose “Done”, then “Open Anyway” in System Settings, Privacy & Security. Do this only if you trust this site's operator.",
    "warning linux-x64": "On some desktops a double-click runs it. Run it only if you trust this site's operator.",
    addressTitle: "Connect it to the network",
    address:
      "On the new page, choose “Work with your own stake, or coordinate a fleet”. Copy this address and paste it as the network address:",
    addressLocal: "This is a test network. Its address works only on this computer, from any user account.",
    stakeTitle: "Stake CON and start",
    keys: "The page creates a wallet for your CON. Choose a password, write it down, and save the backup file.",
    playMoney: "On this network, CON is a free test token.",
    realMoney: "The page shows where to send CON, and the native token for network fees.",
    stake:
      "Stake only on a computer that stays on, because switching it off can cost stake. Some of your CON becomes your stake, a guarantee for your results. Before you confirm, the page shows how much you can lose, and how.",
    cafe: "In a café, do this on one computer that is always on. Its page prints instructions with the join code for the other PCs. If the firewall asks, allow private networks.",
    firstTitle: "Get your first CON",
    first:
      "The computer takes work automatically while nobody is using it, and is paid once a result is final. Its page shows your earnings.",
    practice: "On this network, the page posts small practice jobs.",
    postOne: "No work available? Post an example yourself, with test tokens:",
    sourceTitle: "Install from source, on any system",
    getIt: "Get the source code. You need Git and Node 20 or newer; the first command that you run installs the rest.",
    noSource: "Replace ADDRESS with the URL of the CONUN repository. Ask this site's operator for it.",
    picture: (count: string) => `The last ${count} batches on the market`,
    pictureNote: "Each dot is a result that a worker submitted. Each job has its own colour.",
    phonesTitle: "With your phones",
    phonesHow: "Terminal instructions",
    phonesText:
      "Your worker can share its tasks with your phones and laptops. They need only a browser, and no wallet.",
    phonesStart: "Start the worker with this command, then scan its QR code with a phone on the same Wi-Fi network.",
    phonesNote: "The worker's stake backs these results, so it recomputes some of them before it trusts a phone.",
    guestsTitle: "Keep workers honest",
    guestsText:
      "Any browser can check a result by recomputing the task. This earns nothing, but helps to keep workers honest.",
    guestsNote: "Paid work without a stake needs a public coordinator, and this site lists none.",
  },
  ko: {
    title: "쉬는 컴퓨터로 벌기",
    lead: "컴퓨터가 다른 사람이 맡긴 일을 계산하고, 계산한 만큼 정확히 돈을 받습니다.",
    phoneLead:
      "돈을 버는 프로그램은 컴퓨터에서 돌아갑니다. 컴퓨터에서 이 페이지를 여세요. 휴대폰은 그 컴퓨터를 돕거나 결과를 검사할 수 있습니다.",
    joined: "이 기기의 계산 화면으로",
    "win-x64": "Windows",
    "darwin-arm64": "Mac(M1 이상)",
    "linux-x64": "Linux(x64)",

    joinTitle: "토큰 없이 시작하기",
    joinText: "코디네이터가 보증금을 대신 맡기고 보수의 일부를 가져갑니다. 지갑이 필요 없고, 언제든 꺼도 됩니다.",
    coordinator: "코디네이터",
    commandTitle: "컴퓨터에서",
    commandText:
      "명령 하나로 열쇠를 만들고, 컴퓨터가 쉬는 동안 계산합니다. 터미널 없이 하려면 내려받은 프로그램을 두 번 클릭하고, 열린 페이지에 이 명령을 붙여 넣으세요.",
    browserTitle: "이 브라우저에서",
    browserText: "설치할 것이 없습니다. 페이지가 화면에 보이고 기기가 충전 중일 때 계산합니다.",
    joinHere: "벌기 시작",
    earnings: "수익 보기",
    stakedTitle: "또는 내 보증금으로 일하기",
    stepsTitle: "컴퓨터에서 시작하기",
    getTitle: "프로그램 내려받기",
    download: (system: string) => `${system}용 내려받기`,
    otherSystems: "다른 운영체제:",
    digest: "전문가용: 받은 파일 확인하기",
    forHost: "운영자용 명령 보기",
    plain:
      "암호화되지 않은 연결로 받습니다. 브라우저가 막으면 “계속” 또는 “유지”를 누르되, 믿을 수 있는 네트워크에서만 그렇게 하세요.",
    noFiles: "여기에는 아직 내려받을 프로그램이 없습니다.",
    noFile: (system: string) => `여기에는 아직 ${system}용 프로그램이 없습니다.`,
    orSource: "단계 아래의 안내대로 소스에서 바로 시작할 수도 있습니다.",
    makeThem:
      "이 네트워크를 켠 사람이 CONUN 폴더에서 아래 명령으로 파일을 만들면 됩니다. 몇 분 걸리며, 끝나면 이 페이지를 새로 고치세요.",
    askForThem:
      "이 페이지의 운영자에게 요청하세요. 운영자는 아래 명령으로 파일을 만들고 docs/start/install.md에 적힌 대로 올리면 됩니다.",
    unread: "여기서는 파일 목록을 읽을 수 없습니다. 다음 주소에서 내 운영체제의 파일을 찾아보세요.",
    openTitle: "압축을 풀고 열기",
    window: "페이지를 쓰는 동안 함께 뜬 창을 닫지 마세요. 그 창에는 아무것도 입력하지 않아도 됩니다.",
    "open win-x64": (name: string) =>
      `받은 파일을 오른쪽 클릭해 “압축 풀기”를 누르세요. 새 폴더에서 “${name}” 파일을 더블 클릭하면 검은 창이 뜨고, 이어서 브라우저에 페이지가 열립니다.`,
    "open darwin-arm64": (name: string) =>
      `받은 파일을 더블 클릭해 압축을 푸세요. 새 폴더에서 “${name}” 파일을 더블 클릭하면 글자 창이 뜨고, 이어서 브라우저에 페이지가 열립니다.`,
    "open linux-x64": (name: string) =>
      `받은 파일을 오른쪽 클릭해 압축을 푸세요. 새 폴더에서 “${name}” 파일을 오른쪽 클릭해 “프로그램으로 실행”을 누르면 글자 창이 뜨고, 이어서 브라우저에 페이지가 열립니다.`,
    "warning win-x64":
      "서명이 없는 프로그램이라 Windows가 경고합니다. “Windows의 PC 보호”가 뜨면 “추가 정보”와 “실행”을, “게시자를 확인할 수 없습니다”가 뜨면 “실행”을 누르세요. 이 페이지의 운영자를 믿을 때만 그렇게 하세요. 스마트 앱 컨트롤이 켜져 있으면 실행되지 않습니다.",
    "warning darwin-arm64":
      "Apple이 확인하지 않은 프로그램이라 처음에는 macOS가 열어 주지 않습니다. “완료”를 누른 뒤, 시스템 설정의 “개인정보 보호 및 보안”에서 “그래도 열기”를 누르세요. 이 페이지의 운영자를 믿을 때만 그렇게 하세요.",
    "warning linux-x64": "더블 클릭으로 실행되는 데스크톱도 있습니다. 이 페이지의 운영자를 믿을 때만 실행하세요.",
    addressTitle: "네트워크 알려 주기",
    address:
      "새로 열린 페이지에서 ‘내 보증금으로 일하거나 PC방 카운터로 쓰기’를 누르고, 이 주소를 복사해 네트워크 주소 칸에 붙여 넣으세요.",
    addressLocal: "연습용 네트워크라서 이 주소는 이 컴퓨터에서만 통합니다. 어느 사용자 계정에서든 쓸 수 있습니다.",
    stakeTitle: "보증금을 맡기고 시작하기",
    keys: "CON을 받을 지갑을 만듭니다. 비밀번호를 정해 적어 두고, 백업 파일을 저장하세요.",
    playMoney: "이 네트워크의 CON은 연습용 돈이라 비용이 들지 않습니다.",
    realMoney: "CON과 수수료용 코인을 보낼 주소도 알려 줍니다.",
    stake:
      "컴퓨터를 끄면 보증금을 잃을 수 있으니 늘 켜 두는 컴퓨터에서만 맡기세요. CON 일부를 보증금으로 맡기며, 바르게 계산하면 그대로 남습니다. 무엇 때문에 얼마까지 잃을 수 있는지는 동의하기 전에 알려 줍니다.",
    cafe: "PC방이라면 늘 켜 두는 카운터 컴퓨터에서만 하세요. 그 페이지에서 좌석을 연결하는 안내문을 인쇄할 수 있습니다. 방화벽이 물으면 개인 네트워크를 허용하세요.",
    firstTitle: "첫 CON 받기",
    first:
      "컴퓨터가 아무도 쓰지 않는 동안 스스로 일을 찾고, 결과가 확정되면 돈을 받습니다. 번 금액은 그 페이지에 나옵니다.",
    practice: "이 네트워크에서는 그 페이지가 작은 연습용 작업도 올려 줍니다.",
    postOne: "일이 없나요? 연습용 돈으로 예제를 직접 올려 보세요.",
    sourceTitle: "터미널에서 소스로 시작하기(모든 운영체제)",
    getIt: "프로그램을 받으세요. Git과 Node 20 이상이 필요하고, 나머지는 첫 명령이 설치합니다.",
    noSource: "ADDRESS는 CONUN 저장소의 주소입니다. 이 페이지의 운영자에게 물어보세요.",
    picture: (count: string) => `시장의 최근 묶음 ${count}개`,
    pictureNote: "점 하나가 이 시장의 컴퓨터가 낸 결과 하나입니다. 색은 작업을 나타냅니다.",
    phonesTitle: "내 휴대폰으로",
    phonesHow: "터미널에서 하는 방법",
    phonesText:
      "내 컴퓨터의 작업 프로그램이 휴대폰과 노트북에 일을 나눠 줄 수 있습니다. 지갑 없이 브라우저만 있으면 됩니다.",
    phonesStart: "이렇게 시작하고, 화면에 나오는 코드를 같은 Wi-Fi에 연결된 휴대폰으로 스캔하세요.",
    phonesNote: "결과는 작업 프로그램이 보증금으로 책임집니다. 그래서 휴대폰을 믿기 전까지 일부를 다시 계산합니다.",
    guestsTitle: "다른 사람의 결과 살펴보기",
    guestsText:
      "어떤 브라우저든 결과를 검사할 수 있습니다. 확정된 일감을 다시 계산해 보고 비교합니다. 돈은 벌지 않지만, 모두를 정직하게 만듭니다.",
    guestsNote: "보증금 없이 돈을 벌려면 공개 코디네이터가 필요하지만, 이 사이트에는 등록된 곳이 없습니다.",
  },
});
