@echo off
rem Opens the page of conun-worker in the browser. Korean needs the code page of UTF-8.
chcp 65001 >nul
title CONUN
pushd "%~dp0"
rem Explorer runs a file inside an archive too, but without the files beside it.
if not exist conun-worker.exe goto packed
rem A ZIP file knows no second name for a file.
if not exist conun.exe mklink /H conun.exe conun-worker.exe >nul 2>&1
echo 곧 브라우저에 페이지가 열립니다. 페이지를 쓰는 동안 이 창을 닫지 마세요.
echo A page opens in your browser. Leave this window open while you use it.
.\conun-worker.exe page --open
if %errorlevel% equ 0 exit /b 0
pause
exit /b 1

:packed
echo 먼저 압축을 푸세요. ZIP 파일을 오른쪽 클릭해 "압축 풀기"를 누른 뒤, 새 폴더에서 이 파일을 다시 여세요.
echo Unpack first: right-click the ZIP file, choose "Extract All", and open this file in the new folder.
pause
exit /b 1
