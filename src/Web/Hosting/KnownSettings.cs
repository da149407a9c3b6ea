using System.Globalization;
using ClusterPanel.Web.Accounts;

namespace ClusterPanel.Web.Hosting;

/// <summary>The panel's own settings. Another name is probably misspelled and would be ignored silently.</summary>
internal static class KnownSettings
{
    // The settings file of version 1.2 can have it, and its panel must start after an upgrade.
    private const string Ignored = "Panel:ReserveAdminKubeconfig";

    private static readonly string[] Names =
    [
        "Panel:Listen",
        "Panel:DataDirectory",
        "Panel:MasterKeyFile",
        "Panel:Packages",
        "Panel:PackageDirectory",
        "Panel:LocalPackageServers",
        "Panel:TrustedProxies",
        "Database:ConnectionString",
        "Database:PasswordFile",
        "Log:MaxMebibytesPerCommand",
        "Log:KeepDays",
        "Audit:KeepDays",
        "Certificates:WarnDays",
    ];
    private static readonly string[] Numbers = ["Log:MaxMebibytesPerCommand", "Log:KeepDays", "Audit:KeepDays", "Certificates:WarnDays"];
    private static readonly string[] Sections = ["Panel", "Database", "Log", "Audit", "Certificates", OpenIdConnectSettings.Section];

    /// <summary>Checks the names of all settings, and that numbers are numbers.</summary>
    /// <exception cref="WrongSettingException">A setting is unknown, or is not a number.</exception>
    public static void Check(IConfiguration configuration)
    {
        string[] names = [.. Names, .. OpenIdConnectSettings.Names];
        var set = Sections.SelectMany(s => configuration.GetSection(s).GetChildren());
        if (set.FirstOrDefault(s => !names.Append(Ignored).Contains(s.Path, StringComparer.OrdinalIgnoreCase)) is { } unknown)
        {
            throw new WrongSettingException($"Unknown setting {unknown.Path}. Known settings: {string.Join(", ", names)}.");
        }

        if (
            Numbers.FirstOrDefault(n =>
                configuration[n] is { } value && !int.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _)
            ) is
            { } invalid
        )
        {
            throw new WrongSettingException($"The setting {invalid} must be a whole number, not \"{configuration[invalid]}\".");
        }
    }
}
