// Load-tests `swarmlab class` on loopback: npx tsx test/cli/class/load.ts [LEARNERS] [SECONDS]
// Simulated learners connect with the page's client code. The teacher uses the real page in Chromium.
import { launchBrowser } from '../../support/install/browser.ts';
import { playClass } from './play-class.ts';

const [learners = 200, seconds = 600] = process.argv.slice(2).map(Number);
const browser = await launchBrowser('any');
try {
	const outcome = await playClass(await browser.newPage(), learners, seconds);
	console.log(outcome);
	const { lost, unseen, breaches, behindMs, catchUpMs } = outcome;
	process.exitCode = Number(lost + unseen + breaches > 0 || Math.max(behindMs.most, catchUpMs) > 2000);
} finally {
	await browser.close();
}
