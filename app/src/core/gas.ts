/** Whether CON pays for a network's fees too: the SDK exchanges some for coins when they are needed. */
export const paysInCon = ({
  deployment,
}: {
  readonly deployment: { readonly exchange?: string | undefined };
}): boolean => deployment.exchange !== undefined;

/** Wei that are plenty for some fees there: a thousandth of a CON. */
export const FOR_FEES = 10n ** 15n;
