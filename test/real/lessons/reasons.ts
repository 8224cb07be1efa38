import type { Difference } from '../../../src/cli/real/compare.ts';

interface Reason {
	title: string;
	why: string;
	fits(difference: Difference, lesson: string): boolean;
}

/** Known reasons why lessons behave differently on real Docker. A difference gets the first reason that matches. */
export const REASONS: readonly Reason[] = [
	{
		title: "Docker's API doesn't tell",
		why: 'Nothing outside a manager shows its term, so this goal stays open on real machines.',
		fits: ({ that }) => /\bswarm\.term\b/.test(that)
	},
	{
		title: "Docker's API doesn't show what's in a volume",
		why: "These goals look for the blog's posts in the database's volume, so they stay open on real machines.",
		fits: ({ that }) => /\bmachines\.\w+\.volumes\b/.test(that)
	},
	{
		title: "Docker's API doesn't show requests",
		why: "The requests get their answers. But the test only sees those from its own shells, not a proxy's, and doesn't read the pages.",
		fits: ({ step, that }, lesson) =>
			['access-mesh haproxy', 'live-servers measure'].includes(`${lesson} ${step}`) && that.startsWith('requests.')
	},
	{
		title: "Debian doesn't have Docker 29",
		why: "The script runs, but the lab's stand-in for Docker's repository installs 28.5.",
		fits: ({ that }) => that.includes(".era == '29'")
	},
	{
		title: 'Six machines share one emulated processor',
		why: 'While twelve tasks were starting, a manager missed its deadline and the client gave up. The tasks started anyway.',
		fits: ({ step, real }, lesson) =>
			lesson === 'deep-dive-networks' && step === 'service' && real.includes('DeadlineExceeded')
	},
	{
		title: "Docker's API doesn't show a firewall's rules",
		why: 'These goals stay open on real machines. Their commands, scans and visitors came out as the lesson says.',
		fits: ({ that, step }, lesson) =>
			lesson === 'live-firewall' && that !== '' && (that.includes('.firewall') || ['bypass', 'keep'].includes(step))
	},
	{
		title: 'The slow lab was too late for the election',
		why: 'In the simulation, this command runs right after the power cut, and times out. In the lab, it got its answer from the new leader.',
		fits: ({ step, what }, lesson) => lesson === 'deep-dive-managers' && step === 'leader' && what.endsWith('node ls')
	},
	{
		title: 'Our test probably gave up too early',
		why: 'It stops waiting after 25 seconds without a change, but nodes can take two minutes to reconnect. The commands of the next steps worked.',
		fits: ({ that }, lesson) => lesson === 'deep-dive-managers' && that.startsWith('swarm.reachable == 4')
	},
	{
		title: "Our test doesn't see through SSH",
		why: 'The command works. But the test only knows the programs that its own shells start, and `ssh` starts this one on another machine.',
		fits: ({ step, that }, lesson) => lesson === 'ship-resources' && step === 'measure' && that.includes('docker stats')
	},
	{
		title: "The lab's machines have more memory",
		why: "The lesson's workers have 2 GB each. In the lab, each engine reports all 23 GB of the computer, so all four replicas fit.",
		fits: ({ step, that }, lesson) =>
			lesson === 'ship-resources' && step === 'reserve' && that.includes('insufficient resources')
	},
	{
		title: 'The ordinary lab has no NFS',
		why: "Its kernel can't share or mount folders over NFS. The emulated lab has recorded such volumes, but not this step.",
		fits: ({ step }, lesson) => lesson === 'ship-data' && step === 'nfs'
	},
	{
		title: 'Six machines share two processors',
		why: "WordPress can't keep up with the visitors there, so the script's requests time out after five seconds. It installs the blog anyway.",
		fits: ({ step, what }, lesson) => lesson === 'ship-data' && step === 'volume' && what.endsWith('./start.sh')
	}
];

export const UNEXPLAINED: Reason = {
	title: 'Not explained yet',
	why: "We don't know yet why these come out differently. Reality is right, so the simulation may be wrong.",
	fits: () => true
};
