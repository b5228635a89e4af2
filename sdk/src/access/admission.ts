/** What a restored validator answers until `conun network admit`. Clients wait, as for one that is temporarily unavailable. */
export const AWAITS_ADMISSION =
  "this validator is temporarily unavailable: it was restored from a backup, and its administrator has yet to run `conun network admit`";
