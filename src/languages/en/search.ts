import { units } from './page/phrases.ts';

const MACHINE = 'machine server node host manager worker leader vm vps box';
const SWARM = 'swarm cluster setup production prod infrastructure environment';
const STACK = 'stack compose yaml yml app application project';
const PEOPLE = 'colleague coworker co-worker teammate team friend student somebody someone others people';
/** Words that make a question one about Docker, although it names a machine. */
const DOCKER = 'label constraint replica task container port network secret volume image limit reservation';

/** Texts for the search dialog. */
export const search = {
	try: 'Type a word, part of a command, an error, or a question such as "Can I reboot this node?"',
	terms: 'Glossary',
	steps: 'Lessons',
	count: (terms: number, steps: number): string => `${units(terms, 'term')} and ${units(steps, 'step')} found`,
	none: (typed: string): string => `No lesson contains "${typed}". Try a different word.`,
	explained: 'Steps that use this term',
	back: 'Back to the results',
	close: 'Close search',
	/**
	 * What Swarmlab can do outside its lessons. A query finds an ability if it fits one of its `asks`: it needs a word from
	 * each group between the plus signs, and none from after the exclamation mark. A hyphen joins the words of a phrase.
	 */
	abilities: {
		add: {
			title: 'Add a machine',
			text: 'In a sandbox, press "Add a machine" below the diagram. You get a fresh one, and join it yourself.',
			asks: [
				`add another extra additional more new fourth fifth 4th buy bought rent create provision spin attach need + ${MACHINE} ! ${DOCKER} service memory ram name elect leader`,
				`grow expand enlarge extend bigger larger scale-out + swarm cluster sandbox ! service replica`
			]
		},
		setUp: {
			title: 'Name your machines, and give them memory',
			text: "Do this in a new sandbox's set-up, so that it matches your own servers.",
			asks: [
				`name rename call memory ram gb size specs hardware customise customize + ${MACHINE} sandbox ! ${DOCKER} service`,
				'own change set choose custom + hostname ! container service',
				`same match like mirror + my our + ${MACHINE}`,
				'sandbox playground'
			]
		},
		whatIf: {
			title: 'What if a machine loses power, reboots or is drained?',
			text: 'In a sandbox, open the machine\'s menu and choose "What if…?". The answer comes from a copy, so your swarm doesn\'t change.',
			asks: [
				`reboot restart power unplug shutdown shut off plug offline outage maintenance + ${MACHINE} ! policy`,
				`if when safe safely can survive simulate + drain die dies down fail failure crash lose kill + ${MACHINE}`,
				'what-if ! service task container replica update',
				'power-cut power-outage power-failure'
			]
		},
		puzzle: {
			title: 'Share a broken cluster as a puzzle',
			text: 'Break a sandbox, and choose "Share as a puzzle" in its Share menu. Your colleagues get a link, and repair it.',
			asks: [
				'puzzle',
				`${PEOPLE} + repair fix solve debug troubleshoot break challenge quiz train teach practise practice`,
				'share send hand pass + break sandbox problem outage session',
				'make create write build own share + incident exercise challenge scenario'
			]
		},
		stack: {
			title: 'Try your own stack file',
			text: 'Open your compose file in a new sandbox, and deploy it. It stays in your browser.',
			asks: [`own my our + ${STACK}`, 'upload paste load open import try + stack compose yaml yml']
		},
		drill: {
			title: 'A fire drill for your stack',
			text: 'Find out what your visitors would notice when something goes wrong, before you deploy for real.',
			asks: [
				'drill dry validate lint pipeline ci chaos',
				`test check verify review audit ready survive resilient weak safe wrong + ${STACK} ! health`,
				'test check + before + deploy release production live'
			]
		},
		import: {
			title: 'Import your real swarm',
			text: 'The command "swarmlab import" copies it into the simulation, and changes nothing. Press here to see how.',
			asks: [
				'import ! compose yaml yml image progress',
				`copy clone snapshot load bring mirror reproduce recreate simulate rehearse + ${SWARM} ! file image`,
				'real live existing actual inherited production prod + swarm cluster + my our use here sandbox simulator'
			]
		}
	},
	importing: {
		run: "Install Swarmlab's command as its README describes, and run this on a computer that can reach a manager:",
		open: 'Then choose "Open file" in this page\'s menu, and open swarm.json. Values that may be passwords are hidden.'
	}
};

export type SearchTexts = typeof search;
