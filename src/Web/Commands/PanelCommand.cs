namespace ClusterPanel.Web.Commands;

/// <summary>A command that works with the panel's settings and database.</summary>
/// <param name="Name">One of the names below.</param>
/// <param name="Argument">The file, address or option after the name; empty if there is none.</param>
/// <param name="Settings">The settings on the command line.</param>
internal sealed record PanelCommand(string Name, string Argument, string[] Settings)
{
    public const string SetupCode = "setup-code";
    public const string ResetPassword = "reset-password";
    public const string BackUp = "backup";
    public const string Restore = "restore";
    public const string RecoveryKeys = "recovery-keys";
    public const string Listen = "listen";
    public const string RotateMasterKey = "rotate-master-key";

    /// <summary>The option of <see cref="RotateMasterKey"/> that only prepares the key file.</summary>
    public const string Prepare = "--prepare";

    public static readonly string[] Names = [SetupCode, ResetPassword, BackUp, Restore, RecoveryKeys, Listen, RotateMasterKey];
}
