import { lastCustomSection, withCustomSection } from "../wasm/sections.ts";

/** The custom section of a program that says where its script's lines come from. */
export const PLACES = "conun.places";

export const withPlaces = (program: Uint8Array, places: Uint8Array): Uint8Array =>
  withCustomSection(program, PLACES, places);

/** What a program was given as `places` of its script. */
export const placesIn = (program: Uint8Array): Uint8Array | undefined => lastCustomSection(program, PLACES);
