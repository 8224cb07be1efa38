import type { IncidentTexts } from '../../../../languages/en/incident.ts';
import { INCIDENT_TEXTS } from '../../../catalog/incidents.ts';
import type { Settings } from '../../../settings/settings.svelte.ts';

/** Returns the UI texts for incidents. Until they've loaded, returns those of the language that the incident opened in. */
export const incidentTexts = ({ language }: Settings): IncidentTexts =>
	(INCIDENT_TEXTS[language].current ?? Object.values(INCIDENT_TEXTS).find(({ loaded }) => loaded)!.loaded!).incident;
