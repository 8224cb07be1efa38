import type { SearchTexts } from './search.ts';

export type SearchWords = Record<keyof SearchTexts['abilities'], string[]>;

const MACHINE = 'machine server node host manager worker leader vm vps box';
const SWARM = 'swarm cluster setup production prod infrastructure environment';
const STACK = 'stack compose yaml yml app application project';
const PEOPLE = 'colleague coworker co-worker teammate team friend student somebody someone others people';
/** Words that make a question one about Docker, although it names a machine. */
const DOCKER = 'label constraint replica task container port network secret volume image limit reservation';

/**
 * The ways to ask for each ability. A query fits one if it has a word from each group between the plus signs, and none from
 * after the exclamation mark. A hyphen joins the words of a phrase.
 */
export const searchWords: SearchWords = {
	add: [
		`add another extra additional more new fourth fifth 4th buy bought rent create provision spin attach need + ${MACHINE} ! ${DOCKER} service memory ram name elect leader`,
		`grow expand enlarge extend bigger larger scale-out + swarm cluster sandbox ! service replica`
	],
	setUp: [
		`name rename call memory ram gb size specs hardware customise customize + ${MACHINE} sandbox ! ${DOCKER} service`,
		'own change set choose custom + hostname ! container service',
		`same match like mirror + my our + ${MACHINE}`,
		'sandbox playground'
	],
	whatIf: [
		`reboot restart power unplug shutdown shut off plug offline outage maintenance + ${MACHINE} ! policy`,
		`if when safe safely can survive simulate + drain die dies down fail failure crash lose kill + ${MACHINE}`,
		'what-if ! service task container replica update',
		'power-cut power-outage power-failure'
	],
	puzzle: [
		'puzzle',
		`${PEOPLE} + repair fix solve debug troubleshoot break challenge quiz train teach practise practice`,
		'share send hand pass + break sandbox problem outage session',
		'make create write build own share + incident exercise challenge scenario'
	],
	stack: [`own my our + ${STACK}`, 'upload paste load open import try + stack compose yaml yml'],
	drill: [
		'drill dry validate lint pipeline ci chaos',
		`test check verify review audit ready survive resilient weak safe wrong + ${STACK} ! health`,
		'test check + before + deploy release production live'
	],
	import: [
		'import ! compose yaml yml image progress',
		`copy clone snapshot load bring mirror reproduce recreate simulate rehearse + ${SWARM} ! file image`,
		'real live existing actual inherited production prod + swarm cluster + my our use here sandbox simulator'
	]
};
