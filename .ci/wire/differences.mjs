// Compares a release's response with this build's, without times and ids.
const IDS = /^(id|[aIifltuULT]|\w*(order|trade|execution|list|algo|match|update|first|last|tran)Id|aid|ai|g|lastUpdateId|pu|listenKey|count)$/i;
// Programs read a Text only if it is a reason, such as UNKNOWN_ORDER.
const FIX_PROSE = /^58=.*[a-z]/;
// An unknown method, an invalid value, a missing parameter and an unknown parameter.
const NOT_UNDERSTOOD = [-1020, -1100, -1102, -1104];
const UNSUPPORTED_TYPE = '380=3';
const FIX_TIMES_AND_IDS = /^(9|10|17|19|34|37|45|52|60|117|122|278|322|527|715|721|9017)=\d.*/;

// An id of 0 or -1 has a meaning, and stays.
function normalised(value, key) {
  if (key === 'messages') return value.map(fields => normalised(fields.filter(field => !FIX_PROSE.test(field))).sort());
  if (Array.isArray(value)) return value.map(element => normalised(element));
  if (value && typeof value === 'object') {
    return Object.fromEntries(Object.entries(value).filter(([name, field]) => name !== 'rateLimits' && field !== undefined)
      .map(([name, field]) => [name, normalised(field, name)]));
  }
  if (typeof value === 'number' && value > 1e12 && value < 1e16) return 'TIME';
  if (IDS.test(key ?? '') && /^([1-9]\d*|\w{30,})$/.test(value)) return `ID (${typeof value})`;
  return typeof value !== 'string' ? value : value.replace(FIX_TIMES_AND_IDS, '$1=ID')
    .replace(/[0-9a-f]{8}-?([0-9a-f]{4}-?){3}[0-9a-f]{12}/, 'GENERATED').replace(/(liquidation|autoclose)-\d+/, '$1-ID');
}

// Returns what the new value lacks or changes. An object may gain fields, and a list may gain elements.
function changes(old, value, path) {
  if (Array.isArray(old) && Array.isArray(value)) {
    let next = 0;
    return old.flatMap(element => {
      const candidates = value.slice(next).map(other => changes(element, other, path));
      const nearest = candidates.reduce((best, each, i) => each.length < candidates[best].length ? i : best, 0);
      if (candidates.length === 0 || typeof element !== 'object' && candidates[nearest].length > 0) {
        const other = typeof element === 'string' && value.find(field => field.startsWith?.(`${element.split('=')[0]}=`));
        return [`${path}: ${JSON.stringify(element)} became ${other ? JSON.stringify(other) : 'absent'}`];
      }
      next += nearest + 1;
      return candidates[nearest];
    });
  }
  if (old && value && typeof old === 'object' && typeof value === 'object') {
    return Object.keys(old).flatMap(key => changes(old[key], value[key], path ? `${path}.${key}` : key));
  }
  return old === value ? [] : [`${path}: ${JSON.stringify(old)} became ${JSON.stringify(value) ?? 'absent'}`];
}

export function isRefusal({ status = 200, messages = [] }) {
  return status !== 200 || messages.flat().some(field => /^(35=[359jY]|150=8|531=0|297=5|340=6|closed)$/.test(field));
}

// A request that the release did not understand may have any response.
export function differences(old, response) {
  if (old.status === 404 || NOT_UNDERSTOOD.includes(old.error?.code) || old.messages?.[0]?.includes(UNSUPPORTED_TYPE)) return [];
  if (isRefusal(old) !== isRefusal(response)) {
    return isRefusal(old) ? [] : [`now refused: ${response.error?.msg ?? response.messages?.flat().find(field => field.startsWith('58='))}`];
  }
  return changes(normalised(old), normalised(response), '');
}
