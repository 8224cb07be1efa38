/** Captions for the tour on the start page. */
export const demo = {
	title: 'A quick tour of a swarm',
	scenes: {
		scale: {
			before: "Three machines are running two replicas of a web server. Let's scale it to six.",
			after: "All six replicas are running. Here's how the swarm got there."
		},
		request: {
			before: "Every machine accepts requests on port 8080. Let's send one.",
			after: "One of the replicas has answered. Here's the way that the request took."
		},
		leader: {
			before: "mgr1 is the leader, which makes all the changes. Let's cut its power.",
			after: 'The other two managers have elected a new leader.'
		}
	},
	end: 'All six replicas are running again, and nobody had to repair anything. In the lessons, you type the commands.'
};

export type DemoTexts = typeof demo;
