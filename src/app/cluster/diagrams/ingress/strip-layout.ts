import type { IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Extent } from '../layout/boxes.ts';
import type { IngressLayout } from './ingress-layout.ts';
import { thumbnailLayout, verticalLayout } from './rail.ts';
import { smallLaneLayout } from './small-lanes.ts';

/**
 * Lays out the Ingress diagram for a strip: as small lanes, as a rail if that fits, or else with one line per hop.
 * @param isStill true for a story, which needs the rail's stops to point at, even if it then has to scroll
 */
export function stripLayout(
	view: IngressViewModel,
	space: Extent,
	texts: ClusterTexts['ingress'],
	isStill = false
): IngressLayout {
	const lanes = smallLaneLayout(view, space, texts, true);
	if (lanes) return lanes;
	const rail = verticalLayout(view, space.width, texts);
	return isStill || rail.height <= space.height ? rail : thumbnailLayout(view, space, texts);
}
