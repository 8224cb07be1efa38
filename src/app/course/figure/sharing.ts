import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import { siteAddress } from '../../routing/site-address.ts';
import { fileVersionOf } from '../../simulation/session/file-version.ts';
import type { HashedRecording } from '../../simulation/worker/protocol.ts';
import { packSession } from '../../work/links/link-data.ts';
import { writeLink } from '../../work/links/link.ts';

export { isLocalAddress } from '../../../classroom/homework-link.ts';
export { figureCode } from '../../ui/pictures/figure-code.ts';
export { savePicture } from '../../ui/pictures/save-picture.ts';

/**
 * Returns a URL that opens the figure's current state in the sandbox, showing the given diagram and the given machine's
 * terminal.
 */
export async function sandboxLink(
	{ recording, hash }: HashedRecording,
	diagram: DiagramName,
	machine: string
): Promise<string> {
	const data = packSession({ recording, hash, note: '', diagram, terminals: [machine] }, false);
	return `${siteAddress()}#/session/${await writeLink(data, fileVersionOf({ recording }))}`;
}
