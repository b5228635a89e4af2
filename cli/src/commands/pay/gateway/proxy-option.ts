import { collect } from "@conun/cli-kit/internal";
import { Option } from "commander";

/** For gateway, hub and shop. */
export const trustedProxyOption = (): Option =>
  new Option(
    "--trusted-proxy <address>",
    "address or subnet of a reverse proxy whose X-Forwarded-For names the client (repeatable; default: loopback)",
  ).argParser(collect);
