// Loaded before a member, whose clock is a minute ahead then. Its engines keep the machine's: no namespace changes that.
const right = Date.now;
Date.now = () => right() + 60_000;
