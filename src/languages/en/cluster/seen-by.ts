/** Texts for the selector that switches the diagrams to one manager's point of view. */
export const seenBy = {
	label: 'Point of view',
	swarm: 'Everything',
	swarmText: "What's really going on, even if no manager knows it yet",
	as: (machine: string): string => `This is how ${machine} sees the cluster.`,
	asText: (machine: string): string =>
		`The diagrams only show what ${machine} has stored itself or heard from other nodes.`,
	asDown: (machine: string): string => `${machine} is down, so the diagrams show the last state it knew about.`,
	back: 'Show everything'
};
