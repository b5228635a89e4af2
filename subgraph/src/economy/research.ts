import { BigInt, Bytes } from "@graphprotocol/graph-ts";
import {
  CouncilSet,
  Donated,
  GrantPaid,
  HighestStepPriceSet,
  JobSponsored,
  MemberSet,
  ProjectApproved,
  ProjectEnded,
  ProjectRegistered,
  ProjectSuspended,
  SponsorshipAnnounced,
  SponsorshipCancelled,
  WeightsSet,
} from "../../generated/ResearchFund/ResearchFund";
import { Donation, Grant, Project, Sponsorship, Weights } from "../../generated/schema";
import { eventId } from "../ids";
import { log } from "../log";

const NONE = Bytes.fromHexString("0x0000000000000000000000000000000000000000000000000000000000000000");

export function handleProjectRegistered(event: ProjectRegistered): void {
  const project = new Project(event.params.id);
  project.lead = event.params.lead;
  project.pot = event.params.pot;
  project.about = event.params.about;
  project.registeredAt = event.block.timestamp;
  project.suspended = false;
  project.weight = 0;
  project.donated = BigInt.zero();
  project.granted = BigInt.zero();
  project.sponsored = BigInt.zero();
  project.save();
  log(event, "ProjectRegistered");
}

export function handleProjectApproved(event: ProjectApproved): void {
  const project = Project.load(event.params.id)!;
  project.approvedUntil = event.params.until;
  project.suspended = false;
  project.save();
  log(event, "ProjectApproved");
}

/** Council and timelock can suspend what nobody registered: then there is nothing to say. */
export function handleProjectSuspended(event: ProjectSuspended): void {
  const project = Project.load(event.params.id);
  if (project !== null) {
    project.suspended = true;
    project.save();
  }
  log(event, "ProjectSuspended");
}

/** Whoever is not named gets nothing any more. */
export function handleWeightsSet(event: WeightsSet): void {
  const known = Weights.load(event.address);
  const before = known === null ? new Array<Bytes>() : known.projects;
  for (let i = 0; i < before.length; i++) setWeight(before[i], 0);
  const ids = event.params.ids;
  const parts = event.params.parts;
  for (let i = 0; i < ids.length; i++) setWeight(ids[i], parts[i].toI32());
  const weights = new Weights(event.address);
  weights.projects = ids;
  weights.save();
  log(event, "WeightsSet");
}

function setWeight(id: Bytes, weight: i32): void {
  const project = Project.load(id)!;
  project.weight = weight;
  project.save();
}

export function handleDonated(event: Donated): void {
  const donation = new Donation(eventId(event));
  if (event.params.id.notEqual(NONE)) {
    const project = Project.load(event.params.id)!;
    project.donated = project.donated.plus(event.params.amount);
    project.save();
    donation.project = project.id;
  }
  donation.donor = event.params.donor;
  donation.amount = event.params.amount;
  donation.time = event.block.timestamp;
  donation.transaction = event.transaction.hash;
  donation.save();
  log(event, "Donated");
}

export function handleGrantPaid(event: GrantPaid): void {
  const project = Project.load(event.params.id)!;
  project.granted = project.granted.plus(event.params.amount);
  project.save();
  const grant = new Grant(eventId(event));
  grant.project = project.id;
  grant.amount = event.params.amount;
  grant.time = event.block.timestamp;
  grant.transaction = event.transaction.hash;
  grant.save();
  log(event, "GrantPaid");
}

export function handleSponsorshipAnnounced(event: SponsorshipAnnounced): void {
  let sponsorship = Sponsorship.load(event.params.jobId);
  if (sponsorship === null) {
    sponsorship = new Sponsorship(event.params.jobId);
    sponsorship.project = event.params.id;
    sponsorship.waiting = BigInt.zero();
    sponsorship.paid = BigInt.zero();
  }
  sponsorship.waiting = sponsorship.waiting.plus(event.params.amount);
  sponsorship.readyAt = event.params.readyAt;
  sponsorship.save();
  log(event, "SponsorshipAnnounced", event.params.jobId);
}

export function handleSponsorshipCancelled(event: SponsorshipCancelled): void {
  const sponsorship = Sponsorship.load(event.params.jobId)!;
  sponsorship.waiting = BigInt.zero();
  sponsorship.save();
  log(event, "SponsorshipCancelled", event.params.jobId);
}

/** Funds that pay at once announce nothing. */
export function handleJobSponsored(event: JobSponsored): void {
  const sponsorship = Sponsorship.load(event.params.jobId);
  if (sponsorship !== null) {
    sponsorship.waiting = sponsorship.waiting.minus(event.params.amount);
    sponsorship.paid = sponsorship.paid.plus(event.params.amount);
    sponsorship.save();
  }
  const project = Project.load(event.params.id)!;
  project.sponsored = project.sponsored.plus(event.params.amount);
  project.save();
  log(event, "JobSponsored", event.params.jobId);
}

export function handleMemberSet(event: MemberSet): void {
  log(event, "MemberSet");
}

export function handleProjectEnded(event: ProjectEnded): void {
  log(event, "ProjectEnded");
}

export function handleCouncilSet(event: CouncilSet): void {
  log(event, "CouncilSet");
}

export function handleHighestStepPriceSet(event: HighestStepPriceSet): void {
  log(event, "HighestStepPriceSet");
}
