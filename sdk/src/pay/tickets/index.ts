export { type Admission, Door, type RefundedTickets } from "./door.ts";
export { readTicket, signTicket, TICKET_NAME, ticketKeyOf } from "./ticket.ts";
