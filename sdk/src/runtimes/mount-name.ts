/** The name of a folder that workers offer. A task finds it below /mnt. */
export const MOUNT_NAME: RegExp = /^[A-Za-z0-9][\w.-]{0,31}$/;
