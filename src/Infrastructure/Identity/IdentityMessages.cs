using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Identity;

internal static class IdentityMessages
{
    private static readonly MessageCatalog Texts = new(nameof(IdentityMessages));

    public static Message AccountHasNoPassword => Texts.Get();
    public static Message LastAdministrator => Texts.Get();
    public static Message TooManySetupCodes => Texts.Get();
    public static Message SetupCodeWrong => Texts.Get();
    public static Message AlreadySetUp => Texts.Get();

    // ASP.NET Core Identity gives the reasons.
    public static Message PasswordRefused(string why) => Texts.Get([why]);

    public static Message UserNameRefused(string why) => Texts.Get([why]);
}
