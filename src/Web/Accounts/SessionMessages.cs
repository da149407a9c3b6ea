using ClusterPanel.Core;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Web.Accounts;

internal static class SessionMessages
{
    private static readonly MessageCatalog Texts = new(nameof(SessionMessages));

    public static Message Ended => Texts.Get();

    public static Message RoleMissing(Role needed, Role actual) => Texts.Get([AccountRules.NameOf(needed), AccountRules.NameOf(actual)]);

    public static Message PasswordRequired(Message act) => Texts.Get([act]);
}
