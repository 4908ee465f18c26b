/** Cases that are known to fail, as `backend scenario`. They run only with `PENDING=1`; select a backend with `-t "mariadb:"`. */
export const PENDING: readonly string[] = [];
