// The web console and its HTTP API. Start with console-api.ts. A request passes request-checks.ts (Host and Origin) and
// sessions.ts (logins), and reaches its route. The route calls the SDK as the signed-in user (console-user.ts,
// forwarding.ts). Long work shares the event loop in time-slicer.ts. The limits of the worker's tasks: worker-tasks.ts.
// The wait for `producer_byte_rate`: producer-quota.ts.
//
// api/           routes.ts lists the routes: topics.ts, groups.ts, records.ts, produce.ts, reassignments.ts,
//                security.ts and others. The state of applications: applications.ts. What a change does to them:
//                consequences.ts.
// cache/         The topics that a user may see: visible-cluster.ts. Stats and their rates: node-stats.ts, rates.ts.
// views/         The lists that a page follows live: views.ts, sampled-view.ts.
// records/       record-search.ts runs a search, and topic-reader.ts fetches for it. A worker process matches records
//                (sift.ts) and formats them (shown-line.ts), with the decoders in server/src/io/console/. Live tail:
//                follow-records.ts. A scheduler's jobs: read-jobs.ts.
// events/        Events from the metadata log: describe-decisions.ts.
// watch/         When a problem counts as lasting: health-monitor.ts.
// glass/         The live replication of one partition: partition-glass.ts.
// shapes/        Types that the page imports too. Names in a URL: path-names.ts.
// stats/         Formulas that the page imports too, such as topic-balance.ts.
// ../web/        The page, which begins in main.tsx. Requests: api.ts, live.ts. URLs: route.ts. Formats: format.ts.
//                Form input: typed.ts. Login: shell/entry.tsx. Tables and dialogs: parts/.
// ../web/pages/  overview.tsx, settings.tsx, mirrors.tsx, topics/, records/, groups/, brokers/, reassignments/,
//                applications/, schemas/, security/ and glass/. Why a group lags: groups/diagnosis.ts.

export { type Decision, decisionsIn } from './events/decision.ts';
export { agreedOn, nodeFrame, nodesInFrame } from './glass/compose-frame.ts';
export { partitionStory } from './glass/partition-story.ts';
export { checkRequest, parseHost, type RequestHead, SECURITY_HEADERS, tooLarge } from './request-checks.ts';
export * from './shapes/events.ts';
export * from './shapes/faults.ts';
export * from './shapes/glass.ts';
export * from './shapes/recording.ts';
