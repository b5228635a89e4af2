/** A model on Hugging Face, as `OWNER/NAME@REVISION:FILES`. Only the name is required, and the oldest models have no owner. */
export const MODEL_NAME: RegExp =
  /^(?!.*\.\.)(?![^@:]*--)(?<name>(?:\w[\w.-]*\/)?\w[\w.-]*)(?:@(?<revision>\w[\w.-]*(?:\/\w[\w.-]*)*))?(?::(?<pattern>[\w.*][\w.*/+=-]*))?$/;
