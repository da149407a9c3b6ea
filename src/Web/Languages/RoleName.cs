using ClusterPanel.Core.Access;

namespace ClusterPanel.Web.Languages;

internal static class RoleName
{
    public static string Of(Role role) =>
        role switch
        {
            Role.Viewer => T("Viewer"),
            Role.Operator => T("Operator"),
            Role.Administrator => T("Administrator"),
            _ => throw new ArgumentOutOfRangeException(nameof(role)),
        };
}
