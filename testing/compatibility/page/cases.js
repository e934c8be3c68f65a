// What users do in the dashboard. Each case gets a new page that shows the overview.

import {actionCases} from './action-cases.js';
import {clusterCases} from './cluster-cases.js';
import {conflictCases} from './conflict-cases.js';
import {factCases} from './fact-cases.js';
import {historyCases} from './history-cases.js';
import {listCases} from './list-cases.js';
import {navigationCases} from './navigation-cases.js';
import {objectCases} from './object-cases.js';
import {overviewCases} from './overview-cases.js';

export const cases = {
  ...overviewCases,
  ...listCases,
  ...navigationCases,
  ...objectCases,
  ...factCases,
  ...actionCases,
  ...conflictCases,
  ...historyCases,
  ...clusterCases,
};
