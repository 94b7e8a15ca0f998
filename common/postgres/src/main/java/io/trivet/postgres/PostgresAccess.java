package io.trivet.postgres;

/** The address and credentials of a PostgreSQL server. */
public record PostgresAccess(String host, int port, String database, String user, String password) {
    static final String HOST = "127.0.0.1";
    static final String NAME = "trivet";
    static final String SUPERUSER = "postgres";

    /** Returns a connection URL with the password. Generated passwords are hexadecimal and need no escaping. */
    public String url() {
        return "postgresql://" + user + ":" + password + "@" + host + ":" + port + "/" + database;
    }

    @Override
    public String toString() {
        return "postgresql://" + user + "@" + host + ":" + port + "/" + database;
    }
}
