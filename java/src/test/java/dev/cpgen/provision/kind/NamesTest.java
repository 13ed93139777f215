package dev.cpgen.provision.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import dev.cpgen.common.Trouble;
import dev.cpgen.provision.state.Statement;
import dev.cpgen.provision.state.User;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names as the servers derive them. */
final class NamesTest {
    @Test
    void aReferenceIsInTheContextOfItsSubject() {
        assertEquals(":.eu:money", Schemas.target(":.eu:order", "money"));
        assertEquals("money", Schemas.target(":.eu:order", ":.:money"));
        assertEquals("money", Schemas.target("order", "money"));
    }

    @Test
    void theReasonBehindALongSchemaIsKept() {
        String line = Trouble.advice(new Refusal("Invalid schema " + "x".repeat(5000) + ", details: no type"));
        assertTrue(line.length() < 1000 && line.endsWith("details: no type."), line);
    }

    @Test
    void onlyAnInsertWithoutANameGetsOne() {
        Statement statement = new Statement();
        statement.number = 3;
        statement.statement = "insert into `a b` SELECT * FROM c;";
        String named = Statements.withQueryId(statement);
        assertEquals("insert into `a b` WITH (QUERY_ID='CPGEN_3') SELECT * FROM c;", named);
        statement.statement = named;
        assertEquals(named, Statements.withQueryId(statement));
    }

    @Test
    void aCertificateIsMappedByTheRulesOfTheBrokers(@TempDir Path folder) throws Exception {
        for (String step : List.of("-genkeypair -keyalg EC -dname CN=Connect,O=x", "-exportcert -rfc -file pem")) {
            String[] command = ("keytool -alias a -keystore store -storepass password " + step).split(" ", -1);
            assertEquals(
                    0,
                    new ProcessBuilder(command)
                            .directory(folder.toFile())
                            .start()
                            .waitFor());
        }
        User.Identity identity = new User.Identity();
        identity.certificateFile = folder.resolve("pem").toString();
        assertEquals("User:CN=Connect,O=x", Principals.of(identity));
        identity.mappingRules = "RULE:^CN=(.*?),.*$/$1/L,DEFAULT";
        assertEquals("User:connect", Principals.of(identity));
    }
}
