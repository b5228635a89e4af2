export { memberUrl, type NetworkMember, reachableMembers, servicesOf } from "./list.ts";
