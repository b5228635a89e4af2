export { type Admission, Door, type DoorOptions, type RefundedTickets } from "./door.ts";
export { readTicket, signTicket, TICKET_NAME, type Ticket, ticketKeyOf } from "./ticket.ts";
