-- PostgreSQL's image runs this once in compose.yaml. The worker's user owns its database and has no other privileges.
\set password `cat /secrets/postgres/password`
create user trivet password :'password';
create database trivet owner trivet;
-- Workers know the password. Without one, the superuser can log in only through the socket inside the container.
alter user postgres password null;
