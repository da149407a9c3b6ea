using Npgsql;

namespace ClusterPanel.Infrastructure.Persistence;

internal static class PostgresSettings
{
    /// <summary>The connection string, with the password from its file.</summary>
    /// <exception cref="StartRefusedException">The password file cannot be read.</exception>
    public static string Complete(DatabaseOptions options)
    {
        // The panel keeps no state in a session. If PgBouncer pools transactions, a reset would affect another client's session.
        var builder = new NpgsqlConnectionStringBuilder(options.ConnectionString) { NoResetOnClose = true };
        if (options.PasswordFile.Length > 0)
        {
            builder.Password = ReadPassword(options.PasswordFile);
        }

        return builder.ConnectionString;
    }

    private static string ReadPassword(string file)
    {
        try
        {
            return File.ReadAllText(file).TrimEnd('\r', '\n');
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new StartRefusedException($"The file of the setting Database:PasswordFile cannot be read: {e.Message}", e);
        }
    }
}
