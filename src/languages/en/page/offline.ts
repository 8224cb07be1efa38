export const offline = {
	title: "There's a new version of Swarmlab.",
	text: "You can update now and pick up where you left off, or finish what you're doing first.",
	update: 'Update'
};

export type OfflineWords = typeof offline;
